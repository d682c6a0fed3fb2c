// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonDots shows a lesson's progress as one dot per step.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Row {
    id: root

    required property int step
    required property int steps

    spacing: Theme.gapSmall
    Repeater {
        model: root.steps
        Rectangle {
            required property int index
            readonly property bool past: index < root.step
            width: (index + 1 === root.step ? 16 : 7) * Theme.u
            height: 7 * Theme.u
            radius: height / 2
            color: past ? Theme.color.accent : "transparent"
            border.width: 1
            border.color: past ? Theme.color.accent : Theme.color.strongLine
        }
    }
}
