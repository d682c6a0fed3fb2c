// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Says that the view is live, or goes there. Its width never changes.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

T.Button {
    id: button
    focusPolicy: Qt.TabFocus

    required property Session session
    property bool brief: false  // without the time
    readonly property bool behind: session.player.mode !== Player.Following
    readonly property color ink: behind ? Theme.color.danger : Theme.color.accent

    implicitWidth: goLive.width + (brief ? 2 * Theme.gap : lag.width + 3 * Theme.gapLarge)
    implicitHeight: Theme.controlHeight + 4 * Theme.u
    hoverEnabled: true
    text: behind ? qsTr("Go live") : qsTr("Live")
    Accessible.name: text
    onClicked: session.player.follow()

    TextMetrics { id: goLive; font.family: Theme.sans; font.pixelSize: Theme.bodySize; font.weight: Font.DemiBold; text: qsTr("Go live") }
    TextMetrics { id: lag; font.family: Theme.mono; font.pixelSize: Theme.smallSize; text: "< 00 min" }

    background: Rectangle {
        radius: height / 2
        color: button.hovered ? Theme.color.hover : "transparent"
        border.width: button.visualFocus ? 2 : 1
        border.color: button.ink
    }
    contentItem: Item {
        Row {
            anchors.centerIn: parent
            spacing: Theme.gap
            Rectangle {
                anchors.verticalCenter: parent.verticalCenter
                visible: !button.behind
                width: 9 * Theme.u
                height: width
                radius: width / 2
                color: button.ink
            }
            TextLabel {
                id: word
                text: button.text
                color: button.ink
                font.weight: Font.DemiBold
            }
            TextLabel {
                anchors.baseline: word.baseline
                visible: button.behind && !button.brief && text.length > 0
                text: button.session.player.lagText
                color: button.ink
                fixed: true
                font.pixelSize: Theme.smallSize
            }
        }
    }
    Hint { text: qsTr("Go live (L)"); shown: button.hovered && button.behind }
}
