// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RowScroller scrolls a RowWindow with gestures and a scroll bar, and turns the navigation keys into steps.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    required property RowWindow rows
    required property real rowHeight
    readonly property int count: rows.count

    signal stepRequested(int rows)
    signal leftPressed()
    signal rightPressed()
    signal copyRequested()

    activeFocusOnTab: true
    Keys.onShortcutOverride: event => {
        event.accepted = event.modifiers === Qt.NoModifier && event.key >= Qt.Key_Home && event.key <= Qt.Key_PageDown
    }
    Keys.onPressed: event => {
        const steps = {
            [Qt.Key_Up]: -1,
            [Qt.Key_Down]: 1,
            [Qt.Key_PageUp]: -rows.size,
            [Qt.Key_PageDown]: rows.size,
            [Qt.Key_Home]: -count,
            [Qt.Key_End]: count
        }
        if (event.matches(StandardKey.Copy))
            copyRequested()
        else if (event.modifiers & Qt.AltModifier)
            return
        else if (event.key === Qt.Key_Left)
            leftPressed()
        else if (event.key === Qt.Key_Right)
            rightPressed()
        else if (event.key in steps)
            stepRequested(steps[event.key])
        else
            return
        event.accepted = true
    }

    Binding {
        target: root.rows
        property: "size"
        value: Math.floor(root.height / root.rowHeight)
    }
    MouseArea {
        anchors.fill: parent
        onPressed: root.forceActiveFocus()
    }
    ScrollGesture {
        vertical: true
        stepSize: root.rowHeight
        onScrolled: steps => root.rows.first += steps
    }
    ThinScrollBar {
        id: bar
        x: root.width - width
        z: 1
        height: root.height
        visible: root.count > root.rows.size
        orientation: Qt.Vertical
        size: root.rows.size / Math.max(1, root.count)
        onPositionChanged: if (pressed) root.rows.first = Math.round(position * root.count)

        Binding on position {
            when: !bar.pressed
            value: root.rows.first / Math.max(1, root.count)
            restoreMode: Binding.RestoreNone
        }
    }
}
