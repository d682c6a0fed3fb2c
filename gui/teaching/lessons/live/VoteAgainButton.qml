// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button closes the first round of a vote and opens the second.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

PushButton {
    required property LiveClass live

    objectName: "voteAgain"
    visible: live.round > 0
    enabled: live.round === 1 && live.voted > 0
    text: qsTr("Vote again")
    hint: qsTr("Start a second round, after the students have discussed the question")
    onClicked: live.voteAgain()
}
