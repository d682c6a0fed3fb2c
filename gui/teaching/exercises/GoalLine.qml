// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GoalLine shows one goal with its points and an optional note. If it is `clickable`, it also acts as a button.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Exercises
import Raftarium.Theme

T.AbstractButton {
    id: root

    required property goalRow row
    required property int index
    property bool current: false
    property bool clickable: false
    property string note

    width: parent ? parent.width : 0
    implicitHeight: Math.max(mark.height, texts.height) + 2 * Theme.gap
    enabled: clickable
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.role: clickable ? Accessible.Button : Accessible.CheckBox
    Accessible.name: row.text
    Accessible.checked: row.reached
    Keys.onReturnPressed: clicked()

    background: Rectangle {
        radius: Theme.radiusSmall
        color: root.current ? Theme.color.selection : root.enabled && root.hovered ? Theme.color.hover : "transparent"
        border.width: root.visualFocus ? 2 : 0
        border.color: Theme.color.accent
    }

    GoalMark {
        id: mark
        x: Theme.gap
        y: Theme.gap
        number: root.index + 1
        reached: root.row.reached
        current: root.current
    }
    Column {
        id: texts
        x: mark.x + mark.width + Theme.gap
        y: Theme.gap
        width: root.width - x - Theme.gap

        InstructionText {
            source: root.row.text
            commandsShown: false
        }
        WrappedLabel {
            text: qsTr("%n points", "", root.row.points) + (root.note.length > 0 ? " · " + root.note : "")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
