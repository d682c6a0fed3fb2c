// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeActions holds the Export and Restore buttons of the selected changes, with their dialogs.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Row {
    id: root

    required property KeyBrowser browser
    required property ChangeList changes
    readonly property int count: changes.rows.selectedCount
    readonly property bool listing: changes.pending || changes.store.task.running
    property var requested: null

    // Opens a dialog for one key, as soon as the list has it.
    function recover(key: var, restores: bool) {
        requested = {key: key, button: restores ? restoreButton : exportButton}
    }
    function openRequested() {
        if (!requested || listing)
            return
        if (visible && changes.rows.selectOnly(requested.key))
            requested.button.clicked()
        requested = null
    }

    spacing: Theme.gap
    onListingChanged: listed.ask()

    PushButton {
        id: exportButton
        letters: Theme.smallSize
        text: qsTr("Export…")
        primary: enabled
        enabled: root.count > 0
        hint: enabled ? "" : qsTr("Select the keys first.")
        onClicked: {
            exportDialog.yaml = root.changes.kubernetes
            exportDialog.ask(root.browser.acts.suggestFile())
        }
    }
    LockableButton {
        id: restoreButton
        source: root.browser.source
        text: qsTr("Restore…")
        available: root.count > 0
        purpose: available ? "" : qsTr("Select the keys first.")
        onClicked: {
            recovery.prepareRestore()
            preview.open()
        }
    }
    Later {
        id: listed
        onDue: root.openRequested()
    }
    ChangeRecovery {
        id: recovery
        changes: root.changes
        onFinished: (result, details) => report.show(result, details)
    }

    ExportDialog {
        id: exportDialog
        title: qsTr("Export %Ln keys", "", root.count)
        body: qsTr("Exports each key’s value at revision %1, or else its last known value.").arg(String(root.changes.a))
        onAccepted: {
            recovery.exportTo(file, format)
            report.show(title, "")
        }
    }
    Dialog {
        id: preview
        width: Math.min(680 * Theme.u, root.Window.width - 4 * Theme.gapLarge)
        title: qsTr("Undo the selected changes?")
        body: qsTr("Keys get back their value at revision %1, or else their last known value. Keys that were added "
            + "after that revision are deleted.").arg(String(root.changes.a))
            + (recovery.writes <= 100 ? "" : " " + qsTr("Each transaction writes up to 100 keys."))
        yes: qsTr("Restore")
        danger: true
        ready: recovery.writes > 0
        concerned: recovery.writes
        onRejected: recovery.task.cancel()
        onAccepted: {
            recovery.restore()
            report.show(qsTr("Restoring…"), "")
        }

        ErrorBox {
            width: parent.width
            visible: root.changes.kubernetes
            text: qsTr("This bypasses the Kubernetes API server. It is safer to export YAML and apply it.")
            grave: false
            canRetry: false
        }
        RestorePreview { recovery: recovery }
    }
    Dialog {
        id: report

        function show(result: string, details: string) {
            title = result
            body = details
            open()
        }

        width: preview.width
        cancelText: recovery.task.running ? qsTr("Cancel") : qsTr("Close")
        onRejected: recovery.task.cancel()

        RestorePreview {
            recovery: recovery
            showsSteps: false
        }
    }
}
