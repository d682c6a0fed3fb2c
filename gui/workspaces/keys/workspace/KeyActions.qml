// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyActions holds the Export, Edit, Restore and Delete buttons of the selected key, with their dialogs.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Row {
    id: root

    required property KeyBrowser browser
    required property ValueLines lines
    readonly property KeyHistory history: browser.history
    readonly property KeyActs acts: browser.acts
    signal editRequested()
    signal recoveryRequested(revision: real, restores: bool)

    // Returns the version to restore if only the WAL or a backup has it, and otherwise 0.
    function compactedVersion(): real {
        const revision = restoreDialog.canRestoreB ? history.b : history.a
        const next = history.nextChangeAfter(revision)
        return next > 0 && next <= history.compactRevision ? revision : 0
    }

    spacing: Theme.gap

    PushButton {
        implicitWidth: Math.ceil(contentItem.implicitWidth + 2.8 * Theme.gap)
        letters: Theme.smallSize
        text: qsTr("Export…")
        enabled: root.browser.source.ready
        onClicked: root.history.b > 0 && root.compactedVersion() === root.history.b
            ? root.recoveryRequested(root.history.b, false) : exportDialog.ask(root.acts.suggestFile())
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
        text: restoreDialog.buttonText
        available: restoreDialog.available
        onClicked: root.compactedVersion() > 0 ? root.recoveryRequested(root.compactedVersion(), true)
            : restoreDialog.ask()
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
    RestoreKeyDialog {
        id: restoreDialog
        history: root.history
        acts: root.acts
    }
    ExportDialog {
        id: exportDialog
        title: qsTr("Export keys")
        body: root.browser.asOf > 0 ? qsTr("Exports the keys as of revision %1.").arg(String(root.browser.asOf)) : ""
        scopes: [qsTr("This key"), qsTr("Same prefix"), qsTr("All keys")]  // as KeyActs.ExportScope
        onAccepted: {
            root.acts.format = format
            root.acts.exportKey(root.history.key, scope, root.browser.asOf, file)
            progress.open()
        }
    }
    ExportProgress {
        id: progress
        acts: root.acts
    }
}
