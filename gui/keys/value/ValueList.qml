// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lines of a value. They can be selected with the mouse, over as many lines as there are, and copied.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Theme

ListView {
    id: root

    required property ValueLines lines
    property bool signed: false  // room for what says whether a line came or went

    // Where a selection was begun and where it ends: a row and a place in its text.
    property point anchor: Qt.point(0, 0)
    property point head: Qt.point(0, 0)
    readonly property bool backward: head.x < anchor.x || head.x === anchor.x && head.y < anchor.y
    readonly property point first: backward ? head : anchor
    readonly property point last: backward ? anchor : head
    readonly property bool selects: anchor.x !== head.x || anchor.y !== head.y
    readonly property string selectedText: selects ? lines.textBetween(first.x, first.y, last.x, last.y) : ""

    function selectNone() {
        head = anchor = Qt.point(0, 0)
    }
    function selectAll() {
        anchor = Qt.point(0, 0)
        head = Qt.point(count - 1, 1 << 30)
    }
    function placeAt(x: real, y: real): point {
        const inside = Math.max(0, Math.min(height - 1, y))
        const row = indexAt(4, inside + contentY)
        const item = itemAtIndex(row) as ValueLine
        return item ? Qt.point(row, item.placeAt(x)) : Qt.point(count - 1, 1 << 30)
    }

    cacheBuffer: 0  // see WatchesPanel
    clip: true
    model: lines
    reuseItems: true
    boundsBehavior: Flickable.StopAtBounds
    activeFocusOnTab: true
    Accessible.role: Accessible.List
    Accessible.name: qsTr("Value")
    C.ScrollBar.vertical: C.ScrollBar {}
    Keys.onPressed: event => {
        event.accepted = event.matches(StandardKey.Copy) || event.matches(StandardKey.SelectAll)
        if (event.matches(StandardKey.SelectAll))
            selectAll()
        else if (event.accepted && selects)
            Clip.copy(selectedText)
    }
    Keys.onUpPressed: flick(0, 400)
    Keys.onDownPressed: flick(0, -400)

    Connections {
        target: root.lines
        function onModelReset() { root.selectNone() }
    }
    delegate: ValueLine {
        width: ListView.view.width
        signed: root.signed
        from: index < root.first.x || !root.selects ? 0 : index > root.first.x ? 0 : root.first.y
        to: !root.selects || index < root.first.x || index > root.last.x ? 0 : index < root.last.x ? length : Math.min(length, root.last.y)
    }

    MouseArea {
        id: pointer
        parent: root
        anchors { fill: parent; rightMargin: Theme.gap }  // the scroll bar stands there
        cursorShape: Qt.IBeamCursor
        preventStealing: true
        onPressed: event => {
            event.accepted = event.source === Qt.MouseEventNotSynthesized  // a finger moves the list
            if (!event.accepted)
                return
            root.forceActiveFocus(Qt.MouseFocusReason)
            root.head = root.placeAt(event.x, event.y)
            if (!(event.modifiers & Qt.ShiftModifier))
                root.anchor = root.head
        }
        onPositionChanged: event => {
            if (pressed)
                root.head = root.placeAt(event.x, event.y)
        }
        onDoubleClicked: event => {
            const row = root.placeAt(event.x, event.y).x
            root.anchor = Qt.point(row, 0)
            root.head = Qt.point(row, 1 << 30)
        }
        onReleased: if (root.selects) Clip.select(root.selectedText)
        Timer {  // the list goes on while the pointer is held above or below it
            interval: 60
            repeat: true
            running: pointer.pressed && (pointer.mouseY < 0 || pointer.mouseY > pointer.height)
            onTriggered: {
                const most = root.originY + Math.max(0, root.contentHeight - root.height)
                root.contentY = Math.max(root.originY, Math.min(most, root.contentY + (pointer.mouseY < 0 ? -3 : 3) * Theme.smallSize))
                root.head = root.placeAt(pointer.mouseX, pointer.mouseY)
            }
        }
    }
}
