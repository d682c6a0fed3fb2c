// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These commands do with the keyboard what a click on a node or a message does.
import QtQuick
import Raftarium.Stage
import Raftarium.Theme
import Raftarium.Widgets

CommandGroup {
    id: root

    required property StageItem scene
    required property StageMenus menus

    function select(message: var) {
        scene.selectMessage(message.key)
        ScreenReader.announce(scene, message.title)
    }
    function selectNext() {
        const messages = Array.from(scene.messages())
        const next = messages[(messages.findIndex(message => message.checked) + 1) % messages.length]
        if (next && !next.checked)
            select(next)
        else
            say(next ? qsTr("No other message is in flight.") : qsTr("No message is in flight."))
    }

    title: qsTr("Cluster")
    session: scene.session
    when: scene.visible
    needsStage: true

    Command {
        name: "nodeMenu"
        title: qsTr("Open the selected node’s menu")
        keys: ["Return", "Enter", "Menu", "Shift+F10"]
        yields: true
        needsKeyboard: true
        whyNot: root.session?.roster.marked ? "" : qsTr("Select a node first.")
        onTriggered: root.menus.openNodeMenu(root.session.roster.marked)
    }
    Command {
        name: "selectMessage"
        title: qsTr("Select a message")
        words: title
        keys: ["N"]
        when: !root.scene.polled
        choices: () => Array.from(root.scene.messages(), message => (
            {title: message.title, checked: message.checked, isData: true, run: () => root.select(message)}))
        onTriggered: root.selectNext()
    }
    Command {
        name: "resolveMessage"
        title: qsTr("Message")
        when: (root.session?.controllable ?? false) && !root.scene.polled
        whyNot: root.scene.cardFooter.height > 0 && !root.scene.cardIsEntry
                ? "" : qsTr("Pause the cluster, and select a message in flight first (N).")
        choices: () => [
            {title: qsTr("Deliver the selected message"), run: () => root.scene.resolve("deliver")},
            {title: qsTr("Drop the selected message"), run: () => root.scene.resolve("drop")},
            {title: qsTr("Duplicate the selected message"), run: () => root.scene.resolve("duplicate")}
        ]
    }
}
