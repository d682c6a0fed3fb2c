// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where the view stands, and how it moves: following the live edge, playing behind it, or paused. A click offers speeds and
// steps. As wide as its longest text.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

T.Button {
    id: root

    required property Session session
    property bool dayShown: true  // the time of day beside the session's, where it is known
    readonly property var names: [qsTr("following"), qsTr("playing"), qsTr("paused")]
    readonly property bool follows: session.player.mode === Player.Following

    implicitWidth: Math.max(longestClock.width + (day.visible ? longestDay.width + Theme.gap : 0), longestMode.width) + 2 * Theme.gap
    implicitHeight: clock.implicitHeight + mode.implicitHeight
    hoverEnabled: true
    Accessible.name: qsTr("Playback speed: %1").arg(session.player.speedText)
    onClicked: menu.popup(root, 0, -menu.height)

    TextMetrics { id: longestClock; font: clock.font; text: "00:00.0000" }
    TextMetrics { id: longestDay; font: day.font; text: "00:00:00" }
    TextMetrics { id: longestMode; font.family: Theme.sans; font.pixelSize: Theme.bodySize; text: root.names[2] + " 1/1000×" }
    SpeedMenu { id: menu; session: root.session }
    Hint { text: qsTr("Speed and stepping"); shown: root.hovered && !menu.visible }

    background: Rectangle {
        radius: Theme.radiusSmall
        color: root.hovered ? Theme.color.hover : "transparent"
        border.width: root.visualFocus ? 2 : 0
        border.color: Theme.color.accent
    }
    contentItem: Item {
        TextLabel {
            id: clock
            x: Theme.gap
            text: root.session.player.clockText
            isData: true
            fixed: true
            font.pixelSize: Theme.titleSize
        }
        TextLabel {
            id: day
            objectName: "dayTime"
            anchors { left: clock.left; leftMargin: longestClock.width + Theme.gap; baseline: clock.baseline }
            visible: root.dayShown && text.length > 0
            text: root.session.player.dayText
            isData: true
            fixed: true
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        Row {
            id: mode
            anchors.top: clock.bottom
            x: Theme.gap
            spacing: Theme.gapSmall
            TextLabel {
                text: root.names[root.session.player.mode]
                color: root.follows ? Theme.color.accent : Theme.color.dim
                font.pixelSize: Theme.bodySize
            }
            TextLabel {
                visible: root.session.player.speed < 1
                text: root.session.player.speedText
                isData: true
                color: Theme.color.accent
                font.pixelSize: Theme.bodySize
            }
        }
    }
}
