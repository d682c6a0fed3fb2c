// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SubmissionPanel names the submission and the goal that the window is replaying, and leads back to the grades.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property GradeBook book
    readonly property CommandGroup commands: group
    readonly property gradeRow submission: book.replayed

    objectName: "submissionPanel"
    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Submission")

    CommandGroup {
        id: group
        title: qsTr("Submission")

        Command {
            name: "grades"
            title: qsTr("Return to the table")
            keys: ["Backspace"]
            needsKeyboard: true
            onTriggered: root.book.showTable()
        }
    }
    CommandButton {
        id: back
        x: Theme.gapLarge
        y: Theme.gapLarge
        width: parent.width - 2 * x
        primary: true
        text: qsTr("← Back to Grades")
        command: group.named("grades")
    }
    PanelScroll {
        anchors.fill: parent
        anchors.margins: Theme.gapLarge
        anchors.topMargin: back.height + 2 * Theme.gapLarge
        clip: true

        Column {
            width: parent.width
            spacing: Theme.gapSmall

            SectionTitle {
                text: qsTr("Submission · %1 of %n points", "", root.submission.pointsMax).arg(root.submission.points)
            }
            WrappedLabel {
                text: root.submission.student
                isData: true
                maximumLineCount: 3
                elide: Text.ElideRight
                font.pixelSize: Theme.headingSize
                font.weight: Font.DemiBold
            }
            WrappedLabel {
                text: root.submission.file
                isData: true
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            WrappedLabel {
                visible: root.submission.copyOf.length > 0
                text: qsTr("Same recorded events as %1").arg(root.submission.copyOf)
                color: Theme.color.warning
                font.pixelSize: Theme.smallSize
            }
        }
        WrappedLabel {
            text: root.book.replayedGoal < 0
                  ? qsTr("The recording opens at the start of the attempt.")
                  : qsTr("The recording opens just before goal %1 was reached.").arg(root.book.replayedGoal + 1)
        }
        Column {
            width: parent.width

            Repeater {
                model: root.book.replayedGoals

                GoalLine {
                    current: index === root.book.replayedGoal
                    clickable: row.reached
                    note: row.reason
                    onClicked: root.book.replay(root.submission.number, index)
                }
            }
        }
        PushButton {
            visible: root.book.replayedGoal >= 0
            small: true
            text: qsTr("Go to the start of the attempt")
            onClicked: root.book.replay(root.submission.number, -1)
        }
    }
}
