// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Turnout says how many students have voted, but not for what.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

TextLabel {
    required property LessonPlayer lessons

    readonly property LiveClass live: lessons.live
    readonly property int total: lessons.question.totalAfter || lessons.question.totalBefore
    readonly property string roundText: live.round === 2 ? qsTr("Discuss, then vote again") : qsTr("Vote now")

    objectName: "turnout"
    visible: text.length > 0
    text: lessons.state !== LessonPlayer.Asking ? (total > 0 ? qsTr("%1 voted").arg(total) : "")
        : live.round > 0 ? qsTr("%1 of %2 voted").arg(live.voted).arg(live.students) : ""
    font.weight: Font.DemiBold
}
