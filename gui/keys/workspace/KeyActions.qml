// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyActions holds the Export, Edit, Restore and Delete buttons of the selected key, with their dialogs.
import QtQuick
import Raftarium.Files
import Raftarium.Keys
import Raftarium.Theme

Row {
    id: root

    required property KeyBrowser browser
    required property ValueLines lines
    readonly property KeyHistory history: browser.history
    readonly property KeyActs acts: browser.acts
    readonly property bool canRestoreA: history.a > 0 && history.a !== history.newest
    readonly property bool canRestoreB: history.b > 0 && history.b !== history.newest
    signal editRequested()

    spacing: Theme.gap

    PushButton {
        implicitWidth: Math.ceil(contentItem.implicitWidth + 2.8 * Theme.gap)
        letters: Theme.smallSize
        text: qsTr("Export…")
        enabled: root.browser.source.ready
        onClicked: exportDialog.ask()
    }
    LockableButton {
        source: root.browser.source
        text: qsTr("Edit")
        available: root.lines.editable
        purpose: root.history.b > 0 && !root.lines.editable && !root.lines.loading
            ? qsTr("This value is too long to edit here. To replace it, import a file.") : ""
        onClicked: root.editRequested()
    }
    LockableButton {
        source: root.browser.source
        text: root.canRestoreA === root.canRestoreB ? qsTr("Restore…")
                                                    : qsTr("Restore %1…").arg(root.canRestoreA ? "A" : "B")
        available: root.canRestoreA || root.canRestoreB
        onClicked: restoreDialog.ask()
    }
    LockableButton {
        source: root.browser.source
        text: qsTr("Delete")
        danger: !locked
        available: root.history.newest > 0
        onClicked: deleteDialog.ask()
    }

    DeleteKeyDialog {
        id: deleteDialog
        session: root.browser.session
        history: root.history
    }
    Dialog {
        id: restoreDialog

        // These are fixed when the dialog opens, so a write in the meantime makes the restore fail.
        property real a: 0
        property real b: 0
        property var key  // bytes, for which QML has no type
        property real lastChange: 0
        property bool exists: false

        function ask() {
            a = root.canRestoreA ? root.history.a : 0
            b = root.canRestoreB ? root.history.b : 0
            key = root.history.key
            lastChange = root.history.lastChange
            exists = root.history.newest > 0
            title = qsTr("Restore %1?").arg(root.history.shortText)
            choose(b > 0 ? 1 : 0)
            open()
        }
        function choose(index: int) {
            const revision = index === 0 ? a : b
            side.current = index
            body = exists
                ? qsTr("Restores the value from revision %1, but only if the key is unchanged since revision %2.")
                    .arg(String(revision)).arg(String(lastChange))
                : qsTr("Recreates the key with the value from revision %1, "
                       + "unless another client has already recreated the key.").arg(String(revision))
            // The version that compaction kept can be read only at the compaction's revision.
            command = root.acts.restore(key, Math.max(revision, root.history.compactRevision), lastChange)
        }

        yes: qsTr("Restore")
        danger: true
        onAccepted: root.acts.act()

        Segments {
            id: side
            width: parent.width
            visible: restoreDialog.a > 0 && restoreDialog.b > 0
            isData: true
            choices: [`A ${restoreDialog.a}`, `B ${restoreDialog.b}`]
            onChosen: index => restoreDialog.choose(index)
        }
    }
    Dialog {
        id: exportDialog

        function ask() {
            path.text = root.acts.suggestFile()
            open()
            path.forceActiveFocus()
        }

        title: qsTr("Export keys")
        body: root.browser.asOf > 0
            ? qsTr("Exports the keys as of revision %1, as JSON with one key per line.").arg(String(root.browser.asOf))
            : qsTr("Exports the keys as JSON, one key per line.")
        yes: qsTr("Save")
        ready: path.text.length > 0
        onAccepted: {
            root.acts.exportKey(root.history.key, scope.current, root.browser.asOf, path.text)
            progress.open()
        }

        Segments {
            id: scope
            width: parent.width
            choices: [qsTr("This key"), qsTr("Same prefix"), qsTr("All keys")]  // as KeyActs.ExportScope
            onChosen: index => current = index
        }
        PathField {
            id: path
            width: parent.width
            saves: true
            placeholderText: qsTr("file")
            onAccepted: exportDialog.accept()
        }
    }
    ExportProgress {
        id: progress
        acts: root.acts
    }
}
