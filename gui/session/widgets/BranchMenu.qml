// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BranchMenu lists what can be done with one branch of a rewindable cluster.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: root

    required property Session session
    property int number: 0

    function show(branch: int, source: Item) {
        number = branch
        heading = session.branches.titleOf(branch)
        source ? popup(parent, parent.mapFromItem(source, 0, 0)) : popup()
    }

    MenuEntry {
        text: qsTr("Compare")
        hint: qsTr("Show the logs and the client outcomes of this branch beside those of the current run")
        onChosen: root.session.branches.compare(root.number)
    }
    MenuEntry {
        text: qsTr("Replay")
        onChosen: root.session.branches.replay(root.number)
    }
    MenuEntry {
        offered: root.session.rewind.available
        text: root.session.branches.goToText
        hint: root.session.branches.goToHint
        onChosen: root.session.rewind.goTo(root.number)
    }
    MenuEntry {
        text: qsTr("Rename…")
        onChosen: root.session.branches.askRename(root.number)
    }
    MenuEntry {
        text: qsTr("Delete…")
        danger: true
        onChosen: root.session.branches.askDelete(root.number)
    }
}
