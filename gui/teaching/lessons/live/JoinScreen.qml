// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// JoinScreen fills a window with the QR code, and counts the students who have joined.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Rectangle {
    id: root

    required property LiveClass live  // may be null

    color: Theme.color.window

    Column {
        anchors.centerIn: parent
        spacing: Theme.gap

        JoinCard {
            height: Math.min(root.height - count.height - tip.height - 3 * Theme.gapLarge, 0.47 * root.width)
            live: root.live
            textScale: 0.62
        }
        TextLabel {
            id: count
            anchors.horizontalCenter: parent.horizontalCenter
            text: qsTr("%n students connected", "", root.live?.students ?? 0)
            font.pixelSize: Theme.captionSize
            font.weight: Font.DemiBold
        }
        TextLabel {
            id: tip
            anchors.horizontalCenter: parent.horizontalCenter
            text: qsTr("Scan with the camera app. No account is needed, and votes are anonymous.")
            quiet: true
        }
    }
}
