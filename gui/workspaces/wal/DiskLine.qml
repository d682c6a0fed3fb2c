// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Across a table: what is above was on the disk then.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    required property DiskMoment moment
    readonly property color ink: moment.ended ? Theme.color.danger : Theme.color.accent

    implicitHeight: 1.7 * Theme.smallSize
    Rectangle {
        anchors { left: parent.left; right: words.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        height: Math.max(1, 1.5 * Theme.u)
        color: root.ink
    }
    TextLabel {
        id: words
        anchors.centerIn: parent
        width: Math.min(implicitWidth, parent.width * 0.9)
        text: root.moment.text
        color: root.ink
        font.pixelSize: Theme.smallSize
        font.weight: Font.DemiBold
    }
    Rectangle {
        anchors { left: words.right; leftMargin: Theme.gap; right: parent.right; verticalCenter: parent.verticalCenter }
        height: Math.max(1, 1.5 * Theme.u)
        color: root.ink
    }
}
