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
    readonly property string node: session?.roster.marked ?? ""
    readonly property bool canResolve: scene.cardFooter.height > 0 && !scene.cardIsEntry
    property bool messageIsLatest: false  // it was selected after the node

    function select(message: var) {
        scene.selectMessage(message.key)
        messageIsLatest = true
        ScreenReader.announce(scene, message.title)
    }
    function messageActions(): var {
        if (menus.moves)
            return Array.from(menus.moves.all).filter(
                move => move.messages > 0 && `${move.sender} ${move.node}` === scene.heldLink)
                .map(move => ({title: move.label, run: () => menus.moves.chosen(move.line)}))
        return [{title: qsTr("Deliver the selected message"), run: () => scene.resolve("deliver")},
                {title: qsTr("Drop the selected message"), run: () => scene.resolve("drop")},
                {title: qsTr("Duplicate the selected message"), run: () => scene.resolve("duplicate")}]
    }
    function openMenu() {
        // The card gets its buttons only once the receiver has reported the message. The node's menu must not open in
        // the meantime, because Kill is where Drop would be.
        const meansMessage = (messageIsLatest || !node)
            && (canResolve || Array.from(scene.messages()).some(message => message.checked))
        if (meansMessage && (canResolve || session.time.showsPausedCluster) && messageActions().length > 0)
            menus.openMessageMenu(messageActions())
        else if (meansMessage || !node)
            say(qsTr("Select a node or a waiting message first."))
        else if (!scene.pick(scene.centreOf(node).x, scene.centreOf(node).y))  // as the answer to a question
            menus.openNodeMenu(node)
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
    onNodeChanged: {
        messageIsLatest = false
        if (!scene.bare)
            ScreenReader.announce(scene, node)
    }

    Command {
        name: "selectionMenu"
        title: qsTr("Open the selection’s menu")
        keys: ["Return", "Enter", "Menu", "Shift+F10"]
        yields: true
        needsKeyboard: true
        onTriggered: root.openMenu()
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
        whyNot: root.canResolve ? "" : qsTr("Pause the cluster, and select a message in flight first (N).")
        choices: () => root.messageActions()
    }
}
