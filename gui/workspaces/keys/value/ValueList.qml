// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValueList shows the lines of a value or a diff. The user can select text across lines and copy it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Theme

ListView {
    id: root

    required property ValueLines lines
    property bool signed: false  // room for what says whether a line came or went
    property real numberWidth: 0  // see ValueLine
    property real lineHeight: Math.round(Theme.smallSize * 1.4)
    property int currentChange: -1  // the row that F7 went to
    readonly property real textX: (signed ? 2 : 1) * numberWidth + Theme.gap + 1.3 * Theme.smallSize
    readonly property int columns: Math.max(16, Math.floor((width - textX - 1.5 * Theme.gap) / digit.advanceWidth))

    // Where a selection was begun and where it ends: a row and a place in its text.
    property point anchor: Qt.point(0, 0)
    property point head: Qt.point(0, 0)
    readonly property bool backward: head.x < anchor.x || head.x === anchor.x && head.y < anchor.y
    readonly property point first: backward ? head : anchor
    readonly property point last: backward ? anchor : head
    readonly property bool selects: anchor.x !== head.x || anchor.y !== head.y
    readonly property string selectedText: selects ? lines.textBetween(first.x, first.y, last.x, last.y) : ""

    function goToChange(backward: bool) {
        currentChange = lines.nextChange(currentChange, backward)
        if (currentChange >= 0)
            positionViewAtIndex(currentChange, ListView.Center)
    }
    function scrollBy(distance: real) {
        contentY = Math.max(originY, Math.min(originY + contentHeight - height, contentY + distance))
    }
    // Expands the first fold in view.
    function expandFold() {
        for (let row = Math.max(0, indexAt(4, contentY + 1)); itemAtIndex(row); ++row) {
            if ((itemAtIndex(row) as ValueLine).folded > 0)
                return lines.expand(row)
        }
    }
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
    C.ScrollBar.vertical: ThinScrollBar { overlay: true }
    Keys.onPressed: event => {
        const distance = {[Qt.Key_PageUp]: lineHeight - height, [Qt.Key_PageDown]: height - lineHeight,
                          [Qt.Key_Home]: -contentHeight, [Qt.Key_End]: contentHeight}[event.key]
        if (distance !== undefined) {
            event.accepted = true
            return scrollBy(distance)
        }
        event.accepted = event.matches(StandardKey.Copy) || event.matches(StandardKey.SelectAll)
        if (event.matches(StandardKey.SelectAll))
            selectAll()
        else if (event.accepted && selects)
            Clip.copy(selectedText)
    }
    Keys.onUpPressed: scrollBy(-lineHeight)
    Keys.onDownPressed: scrollBy(lineHeight)
    Keys.onReturnPressed: expandFold()

    Connections {
        target: root.lines
        function onModelReset() {
            root.selectNone()
            root.currentChange = -1
        }
        function onRowsInserted(parent: var, first: int, last: int) {
            root.selectNone()
            if (root.currentChange >= first)
                root.currentChange += last - first + 1
        }
    }
    TextMetrics {
        id: digit
        font.family: Theme.mono
        font.pixelSize: Theme.smallSize
        text: "0"
    }
    delegate: ValueLine {
        width: ListView.view.width
        height: root.lineHeight + (folded > 0 ? 4 * Theme.u : 0)
        signed: root.signed
        numberWidth: root.numberWidth
        textX: root.textX
        current: index === root.currentChange
        from: index < root.first.x || !root.selects ? 0 : index > root.first.x ? 0 : root.first.y
        to: !root.selects || index < root.first.x || index > root.last.x ? 0 : index < root.last.x ? length
            : Math.min(length, root.last.y)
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
        onClicked: {
            if (!root.selects)
                root.lines.expand(root.head.x)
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
                root.scrollBy((pointer.mouseY < 0 ? -3 : 3) * Theme.smallSize)
                root.head = root.placeAt(pointer.mouseX, pointer.mouseY)
            }
        }
    }
}
