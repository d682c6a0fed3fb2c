// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Beside what writes: while the playhead stands in the past, it says that the act happens now all the same.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

TextLabel {
    required property Session session

    visible: session.player.past
    text: qsTr("You are viewing an earlier point in time. Any action you take here applies to the live cluster.")
    color: Theme.color.warning
    wrapMode: Text.Wrap
    font.pixelSize: Theme.smallSize
}
