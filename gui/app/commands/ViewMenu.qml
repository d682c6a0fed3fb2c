// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This submenu chooses what the stage shows, and the theme.

import QtQuick
import Raftarium.App
import Raftarium.Theme

PopupMenu {
    id: root

    required property Panes panes
    required property Pictures pictures
    property bool stageShown: true

    title: qsTr("View")

    PopupMenu {
        title: qsTr("Messages")
        offered: root.stageShown

        MenuEntry {
            text: qsTr("Only votes, entries and rejections")
            ticked: root.pictures.messageFocus === 0
            onChosen: root.pictures.messageFocus = 0
        }
        MenuEntry {
            text: qsTr("Dim heartbeats and responses")
            ticked: root.pictures.messageFocus === 1
            onChosen: root.pictures.messageFocus = 1
        }
        MenuEntry {
            text: qsTr("All messages")
            ticked: root.pictures.messageFocus === 2
            onChosen: root.pictures.messageFocus = 2
        }
    }
    PopupMenu {
        title: qsTr("Log labels")
        offered: root.stageShown

        MenuEntry {
            text: qsTr("Writes")
            ticked: root.panes.labels === "writes"
            onChosen: root.panes.labels = "writes"
        }
        MenuEntry {
            text: qsTr("Terms")
            ticked: root.panes.labels === "terms"
            onChosen: root.panes.labels = "terms"
        }
        MenuEntry {
            text: qsTr("Writes, and each node’s latest value")
            ticked: root.panes.labels === "values"
            onChosen: root.panes.labels = "values"
        }
    }
    MenuEntry {
        offered: root.stageShown
        text: qsTr("Show commands")
        hint: qsTr("Show the equivalent command beside the caption after each action")
        ticked: root.panes.commandsShown
        onChosen: root.panes.commandsShown = !root.panes.commandsShown
    }
    MenuEntry {
        offered: root.stageShown
        text: qsTr("Hide panels")
        keys: "F"
        ticked: root.panes.stageAlone
        onChosen: root.panes.stageAlone = !root.panes.stageAlone
    }
    MenuLine { visible: root.stageShown }
    MenuEntry {
        text: qsTr("Night theme")
        keys: Theme.dark ? "" : "T"
        ticked: Theme.dark
        onChosen: if (!Theme.dark) Theme.toggle()
    }
    MenuEntry {
        text: qsTr("Projector theme")
        keys: Theme.dark ? "T" : ""
        ticked: !Theme.dark
        onChosen: if (Theme.dark) Theme.toggle()
    }
    MenuEntry {
        text: qsTr("Reduce motion")
        keys: "R"
        ticked: Theme.reducedMotion
        onChosen: Theme.reducedMotion = !Theme.reducedMotion
    }
}
