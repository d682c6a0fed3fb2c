// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PlayButton pauses or runs the cluster at the present, and the playhead otherwise. Its width never changes.

import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

CommandButton {
    id: button

    required property Session session
    property bool brief: false  // without the label
    // During a rewind, a click keeps the cluster paused.
    readonly property bool stands: session.time.paused && session.rewind.progressText.length === 0

    objectName: "pauseButton"
    implicitWidth: brief ? implicitHeight : longest.width + symbol.width + Theme.gap + 2 * Theme.gapLarge
    primary: true
    text: !stands ? qsTr("Pause") : session.time.controlsCluster ? qsTr("Run") : qsTr("Play")
    hint: session.time.pauseHint

    TextMetrics { id: longest; font: label.font; text: qsTr("Pause") }
    contentItem: Item {
        Row {
            anchors.centerIn: parent
            spacing: Theme.gap

            Item {
                id: symbol
                anchors.verticalCenter: parent.verticalCenter
                width: 12 * Theme.u
                height: 14 * Theme.u

                Rectangle { visible: !button.stands; width: 4 * Theme.u; height: symbol.height; color: button.ink }
                Rectangle {
                    x: symbol.width - width
                    visible: !button.stands
                    width: 4 * Theme.u
                    height: symbol.height
                    color: button.ink
                }
                TextLabel { anchors.centerIn: parent; visible: button.stands; text: "▶"; color: button.ink }
            }
            TextLabel {
                id: label
                visible: !button.brief
                text: button.text
                color: button.ink
                font.weight: Font.DemiBold
            }
        }
    }
}
