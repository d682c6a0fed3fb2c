// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BranchMenu lists what can be done with one branch of a rewindable cluster.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: root

    required property RewindControl rewind
    property int number: 0

    function show(branch: int) {
        number = branch
        popup()
    }

    heading: number > 0 ? rewind.titleOf(number) : ""

    MenuEntry {
        text: qsTr("Replay it")
        onChosen: root.rewind.show(root.number, false)
    }
    MenuEntry {
        offered: root.rewind.available && root.rewind.sharesPastWith(root.number)
        text: qsTr("Show side by side")
        hint: qsTr("Show the branch and the current run at the same cluster time")
        onChosen: root.rewind.show(root.number, true)
    }
    MenuEntry {
        offered: root.rewind.available
        text: root.rewind.goToText
        hint: root.rewind.goToHint
        onChosen: root.rewind.goTo(root.number)
    }
    MenuEntry {
        text: qsTr("Delete…")
        danger: true
        onChosen: root.rewind.askDelete(root.number)
    }
}
