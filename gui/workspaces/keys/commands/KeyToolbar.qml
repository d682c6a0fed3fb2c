// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyToolbar has a button for each command on keys, and says which keys are selected.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Flow {
    id: root

    required property KeyCommands commands

    spacing: Theme.gapSmall + 2
    Accessible.role: Accessible.ToolBar
    Accessible.name: qsTr("Commands on keys")

    Repeater {
        model: Array.from(root.commands.names)

        LockableButton {
            required property string modelData

            text: root.commands.titleOf(modelData)
            hint: root.commands.whyNot(modelData)
            locked: root.commands.lockOf(modelData).length > 0
            enabled: hint.length === 0
            danger: modelData === "delete" && enabled
            onClicked: root.commands.run(modelData)
        }
    }
    PushButton {
        visible: root.commands.hasChecked
        plain: true
        letters: Theme.smallSize
        text: qsTr("%Ln selected", "", root.commands.browser.tree.chosenKeys) + "  ✕"
        hint: qsTr("Clear selection")
        onClicked: root.commands.browser.tree.chooseNone()
    }
}
