// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TaskDetails is the scrolling part of the task panel: the result, task, goals, hints and connection details.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Models
import Raftarium.Theme

ScrollPane {
    id: root

    required property ExerciseRunner runner
    readonly property ExerciseTask task: runner.task
    readonly property bool working: runner.state === ExerciseRunner.Working
    property int attempts: 0  // since this panel was opened
    readonly property bool connectionChanged: attempts > 1
    readonly property var verbDescriptions: ({
        "campaign": qsTr("campaign (also Time out now)"),
        "discard": qsTr("discard (dropping a message)"),
        "clock": qsTr("clock (pausing the cluster or changing its speed)"),
        "wipe": qsTr("wipe (deleting a node’s data)"),
        "restore": qsTr("restore (from a snapshot file)"),
        "force-new": qsTr("force-new (forcing a new cluster)")
    })
    signal nameChangeRequested()

    // Scrolls down until the bottom of `item` is visible.
    function reveal(item: Item) {
        column.forceLayout()
        const bottom = item.mapToItem(column, 0, item.height).y
        contentY = Math.max(contentY, Math.min(bottom + Theme.gap, column.height) - height)
    }
    function showHint() {
        task.showHint()
        revealHint.ask()
    }
    function openTerminal() {
        terminalMissing.visible = !task.openTerminal()
        if (!terminalMissing.visible)
            return
        terminalMissing.text = Platform.shellAdvice()
        Clip.copy(task.connection)
        revealTerminal.ask()
    }

    contentHeight: column.height
    keyboard: true
    onWorkingChanged: {
        contentY = 0
        attempts += working ? 1 : 0
    }
    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Task")

    Later {
        id: revealHint
        onDue: {
            hints.forceLayout()
            root.reveal(hints)
        }
    }
    Later {
        id: revealTerminal
        onDue: {
            connection.forceLayout()
            root.reveal(connection)
        }
    }
    Column {
        id: column
        width: root.width - Theme.gapLarge
        spacing: 1.5 * Theme.gap

        ResultBanner {
            objectName: "exerciseResult"
            width: parent.width
            runner: root.runner
        }
        Row {
            width: parent.width
            spacing: Theme.gap

            TextLabel {
                width: Math.min(implicitWidth, parent.width - rename.width - Theme.gap)
                height: rename.height
                text: qsTr("Student: %1").arg(root.task.student)
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            PushButton {
                id: rename
                visible: !root.runner.external
                small: true
                text: qsTr("Change…")
                onClicked: root.nameChangeRequested()
            }
        }
        WrappedLabel {
            visible: root.connectionChanged && root.working
            text: qsTr("This attempt has a new cluster. If you use a shell, paste the export command below again.")
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        InstructionText {
            source: root.task.text
        }
        Column {
            width: parent.width

            Repeater {
                model: root.task.goals

                GoalLine {
                    id: goal
                    current: root.working && index === root.task.goalsReached
                    note: root.working && index > root.task.goalsReached ? qsTr("counts after goal %1").arg(index) : ""
                    onCurrentChanged: if (current && index > 0) root.reveal(goal)
                }
            }
        }
        Column {
            width: parent.width
            visible: root.task.forbidden.length > 0
            spacing: Theme.gapSmall

            SectionTitle { text: qsTr("Not allowed") }
            WrappedLabel {
                text: root.task.forbidden.split(", ").map(verb => root.verbDescriptions[verb] ?? verb).join(", ")
                isData: true
                color: Theme.color.warning
                font.pixelSize: Theme.smallSize
            }
        }
        Column {
            id: hints
            width: parent.width
            visible: root.task.hintsShown > 0
            spacing: 1.5 * Theme.gap

            Repeater {
                model: Array.from(root.task.hints)

                Column {
                    id: hint

                    required property int index
                    required property string modelData

                    width: hints.width
                    spacing: Theme.gapSmall

                    SectionTitle { text: qsTr("Hint %1 of %2").arg(hint.index + 1).arg(root.task.hintCount) }
                    InstructionText { source: hint.modelData }
                }
            }
        }
        Column {
            id: connection
            width: parent.width
            visible: root.runner.clusterRunning
            spacing: Theme.gapSmall

            SectionTitle { text: qsTr("To use etcdctl, paste this into a shell") }
            CommandBox {
                width: parent?.width ?? 0
                framed: true
                command: root.task.connection
                copyBelow: true
            }
            WrappedLabel {
                id: terminalMissing
                visible: false
                color: Theme.color.warning
                font.pixelSize: Theme.smallSize
            }
        }
        WrappedLabel {
            text: qsTr("Your attempt is kept automatically in %1").arg(root.task.recording)
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
