// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyCommands decides what the commands on keys apply to and whether they are available. The toolbar, the tree's menu
// and the command palette all run them through this item. The checked rows come first, then the open key, then the
// selected prefix.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property KeyBrowser browser
    required property ValueLines lines  // of the open key
    required property PutRow editor
    property ChangeList changes  // only while the Changes view is shown
    property alias prefix: branch.key  // of the selected branch
    property list<string> names: ["new", "edit", "delete", "import", "export", "copy", "move", "restore"]

    readonly property KeySource source: browser.source
    readonly property KeyHistory history: browser.history
    readonly property bool hasChecked: !changes && browser.tree.chosenKeys > 0
    readonly property bool hasKey: !hasChecked && history.keyText.length > 0
    readonly property string prefixText: hasChecked || hasKey ? "" : branch.keyText
    signal dialogRequested(name: string)  // for the commands after "delete"

    function titleOf(name: string): string {
        return {
            "new": qsTr("New key…"), "edit": qsTr("Edit"), "delete": qsTr("Delete"), "import": qsTr("Import…"),
            "export": qsTr("Export…"), "copy": qsTr("Copy…"), "move": qsTr("Move…"), "restore": qsTr("Restore…")
        }[name]
    }
    // Returns why read-only mode blocks the command, or nothing.
    function lockOf(name: string): string {
        if (!source.readOnly || name === "export" || name === "restore" && source.offline)
            return ""
        return source.offline ? qsTr("These files are read-only. Use Restore to write their keys to a cluster.")
            : source.recorded ? qsTr("A recording is read-only.")
            : qsTr("This cluster is open read-only. To allow writes, click Read-only in the header.")
    }
    // Returns why the command is not available, or nothing.
    function whyNot(name: string): string {
        if (lockOf(name).length > 0)
            return lockOf(name)
        if (!source.ready && !source.offline)
            return source.recorded ? qsTr("The recording is still being read.") : qsTr("No node is reachable.")
        if (name === "edit")
            return !hasKey ? qsTr("Select a key first.")
                : lines.editable || history.b === 0 && !history.loading ? ""
                : lines.loading || history.loading ? qsTr("The value is still being read.")
                : qsTr("This value is too long to edit here. To replace it, import a file.")
        if (name !== "delete")
            return ""
        if (changes)
            return qsTr("Select the keys in the Overview.")
        return hasKey ? (history.newest > 0 ? "" : qsTr("This key does not exist now."))
            : hasChecked || prefixText.length > 0 ? "" : qsTr("Select a key or a prefix first.")
    }
    function run(name: string) {
        if (whyNot(name).length > 0)
            browser.session.actions.say(whyNot(name), "", true)
        else if (name === "new")
            editor.confirmDiscard(() => editor.create())
        else if (name === "edit")
            editor.confirmDiscard(() => editor.edit(history.key, lines.value, history.newest, history.lease))
        else if (name !== "delete")
            dialogRequested(name)
        else if (hasKey)
            deleteKey.ask()
        else if (hasChecked)
            browser.acts.deleteChecked(browser.tree)
        else
            browser.acts.deletePrefix(prefix)
    }

    KeyScope { id: branch }
    Connections {
        target: root.browser.acts

        function onDeletionPrepared(keys: real, revision: real, names: string, command: string) {
            deleteKeys.concerned = keys
            deleteKeys.title = qsTr("Delete %Ln keys?", "", keys)
            deletedNames.text = names
            deleteKeys.body = qsTr("The keys are deleted atomically, and only if none of them has changed since "
                + "revision %1. Their history remains readable until the store is compacted.").arg(String(revision))
            deleteKeys.command = command
            deleteKeys.open()
        }
    }
    DeleteKeyDialog {
        id: deleteKey
        session: root.browser.session
        history: root.history
    }
    Dialog {
        id: deleteKeys
        yes: qsTr("Delete")
        danger: true
        onAccepted: {
            root.browser.acts.act()
            root.browser.tree.chooseNone()
        }

        SmallText {
            id: deletedNames
            width: parent.width
            isData: true
            fixed: true
            wrapMode: Text.WrapAnywhere
        }
    }
}
