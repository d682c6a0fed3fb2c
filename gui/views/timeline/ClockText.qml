// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockText shows the time at the playhead, and whether the cluster or only the view is paused. A click opens the speed
// menu. It is as wide as its longest text.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

T.Button {
    id: root

    required property Session session
    property bool dayShown: true  // the time of day beside the session's, where it is known
    readonly property bool follows: session.player.mode === Player.Following

    implicitWidth: Math.max(longestClock.width + (day.visible ? longestDay.width + Theme.gap : 0), longestMode.width, longestSpeed.width) + 2 * Theme.gap
    implicitHeight: clock.implicitHeight + mode.implicitHeight
    hoverEnabled: true
    focusPolicy: Qt.TabFocus  // after a click, Space must still pause
    objectName: "speedButton"
    Accessible.name: qsTr("Speed")
    Accessible.description: `${session.time.stateText} ${session.time.speedText}`
    onClicked: menu.popup(root, 0, -menu.height)

    TextMetrics { id: longestClock; font: clock.font; text: "00:00.0000" }
    TextMetrics { id: longestDay; font: day.font; text: "00:00:00" }
    TextMetrics { id: longestMode; font.family: Theme.sans; font.pixelSize: Theme.bodySize; text: qsTr("cluster paused") + " ▾" }
    TextMetrics { id: longestSpeed; font: longestMode.font; text: qsTr("running") + " 1/1000× ▾" }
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
                text: root.session.time.stateText
                color: !root.follows ? Theme.color.dim : root.session.time.paused ? Theme.color.warning : Theme.color.accent
                font.pixelSize: Theme.bodySize
            }
            TextLabel {
                visible: text.length > 0
                text: root.session.time.speedText
                isData: true
                color: Theme.color.accent
                font.pixelSize: Theme.bodySize
            }
            TextLabel {
                text: "▾"
                isData: true
                quiet: true
                font.pixelSize: Theme.bodySize
            }
        }
    }
}
