// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ResultBanner announces how an attempt ended, and what the student can do next.
import QtQuick
import Raftarium.Exercises
import Raftarium.Theme

Rectangle {
    id: root

    required property ExerciseRunner runner
    readonly property bool passed: runner.state === ExerciseRunner.Passed
    readonly property bool violated: runner.state === ExerciseRunner.Violated
    readonly property color ink: passed ? Theme.color.accent : violated ? Theme.color.danger : Theme.color.warning

    function nextStep(): string {
        if (runner.external)
            return qsTr("The attempt has ended, so the window now shows its recording.")
        if (!passed)
            return qsTr("No further goals earn points. Start over, or submit the points you have.")
        if (!runner.clusterRunning)
            return runner.unsaved ? qsTr("Save your submission.") : ""
        return runner.unsaved ? qsTr("Save your submission. The cluster keeps running, so you can go on experimenting.")
                              : qsTr("The cluster keeps running, so you can go on experimenting.")
    }

    visible: passed || violated || runner.state === ExerciseRunner.Stopped
    implicitHeight: texts.height + 3 * Theme.gap
    radius: Theme.radiusSmall
    color: Qt.alpha(ink, 0.12)
    border.width: 1
    border.color: ink
    Accessible.role: Accessible.AlertMessage
    Accessible.onNameChanged: ScreenReader.announce(this, Accessible.name)
    Accessible.name: heading.text

    Column {
        id: texts
        anchors.centerIn: parent
        width: parent.width - 3 * Theme.gap
        spacing: Theme.gapSmall

        WrappedLabel {
            id: heading
            text: root.passed ? qsTr("✓ Exercise complete")
                : root.violated ? qsTr("A rule was broken") : qsTr("The attempt was stopped")
            color: root.ink
            font.pixelSize: Theme.titleSize
            font.weight: Font.DemiBold
        }
        InstructionText {
            visible: root.violated
            source: root.runner.task.violation
            commandsShown: false
        }
        WrappedLabel {
            text: root.nextStep()
            font.pixelSize: Theme.smallSize
        }
        WrappedLabel {
            visible: root.runner.external
            text: qsTr("Submit this file: %1").arg(root.runner.task.recording)
            font.pixelSize: Theme.smallSize
        }
    }
}
