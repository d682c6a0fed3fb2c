// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ShareButton starts a live class, and then shows that the app is sharing.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

PushButton {
    required property LiveClass live  // may be null

    readonly property bool sharing: live?.sharing ?? false

    objectName: "share"
    text: !sharing ? qsTr("Share…") : danger ? qsTr("Sharing: check the network")
        : qsTr("Sharing (%1)").arg(live.students)
    hint: sharing ? qsTr("Show the QR code, or stop sharing")
        : qsTr("Let students follow and vote on their phones")
    checked: sharing
    danger: sharing && (live.nobodyJoined || live.addressLost)
    onClicked: live.showControls()
}
