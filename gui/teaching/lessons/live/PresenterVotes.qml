// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PresenterVotes shows the teacher how the open vote is going.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Raftarium.Lessons
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property LessonPlayer lessons  // may be null

    readonly property int round: lessons?.live.round ?? 0
    readonly property var first: Array.from(lessons?.live.firstVotes ?? [])
    readonly property var second: Array.from(lessons?.live.secondVotes ?? [])

    objectName: "presenterVotes"
    visible: round > 0
    bottomPadding: Theme.gap
    spacing: Theme.gapSmall

    SectionTitle { text: qsTr("Votes so far (only you see them)") }
    Repeater {
        model: root.round > 0 ? root.lessons.question.choices.count : 0

        RowLayout {
            id: row

            required property int index
            readonly property int votes: (root.round === 2 ? root.second : root.first)[index] ?? 0

            width: root.width

            TextLabel {
                text: String.fromCharCode(65 + row.index)
                isData: true
                fixed: true
            }
            ProgressTrack {
                Layout.fillWidth: true
                fraction: row.votes / Math.max(1, root.lessons.live.voted)
            }
            TextLabel {
                Layout.preferredWidth: 5.5 * Theme.bodySize
                text: root.round === 2 ? `${root.first[row.index] ?? 0} → ${row.votes}` : row.votes
                isData: true
                horizontalAlignment: Text.AlignRight
            }
        }
    }
}
