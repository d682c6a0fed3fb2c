// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CommandStep is a recovery step with its shell commands.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

Column {
    id: root

    required property int number
    required property recoveryStepRow step

    spacing: 3 * Theme.u

    StepHeading {
        id: heading
        width: root.width
        number: root.number
        text: root.step.title
    }
    Repeater {
        model: root.step.commands.length

        CommandBox {
            required property int index
            x: heading.leftPadding
            objectName: "command"
            compact: true
            width: root.width - x
            command: root.step.commands[index]?.text ?? ""
            brief: root.step.commands[index]?.brief ?? ""
        }
    }
}
