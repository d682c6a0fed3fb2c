// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GoalMark is the circle for one goal. It shows the goal's number until the goal is reached, and a check mark after.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property int number
    property bool reached: false
    property bool current: false  // the goal to work on next

    implicitWidth: Math.round(1.6 * Theme.bodySize)
    implicitHeight: implicitWidth
    radius: width / 2
    color: reached ? Theme.color.accent : "transparent"
    border.width: current ? 2 : 1
    border.color: reached || current ? Theme.color.accent : Theme.color.strongLine

    Behavior on color {
        ColorAnimation { duration: Theme.moveMs }
    }

    TextLabel {
        anchors.centerIn: parent
        text: root.reached ? "✓" : String(root.number)
        isData: true
        font.pixelSize: Theme.smallSize
        font.weight: Font.DemiBold
        color: root.reached ? Theme.color.onAccent : root.current ? Theme.color.text : Theme.color.dim
    }
}
