// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyMenu is the context menu of the key tree.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

PopupMenu {
    id: root

    required property KeyCommands commands

    heading: commands.hasChecked ? qsTr("%Ln selected", "", commands.browser.tree.chosenKeys) : ""

    Repeater {
        model: Array.from(root.commands.names)

        MenuEntry {
            required property string modelData

            text: root.commands.titleOf(modelData)
            why: root.commands.whyNot(modelData)
            danger: modelData === "delete"
            onChosen: root.commands.run(modelData)
        }
    }
}
