// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeActions holds the Export and Restore buttons of the selected changes, with their dialogs.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Row {
    id: root

    required property KeyBrowser browser
    required property ChangeList changes
    readonly property int count: changes.rows.selectedCount

    spacing: Theme.gap

    PushButton {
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
        source: root.browser.source
        text: qsTr("Restore…")
        available: root.count > 0
        purpose: available ? "" : qsTr("Select the keys first.")
        onClicked: {
            recovery.prepareRestore()
            preview.open()
        }
    }
    ChangeRecovery {
        id: recovery
        changes: root.changes
        onFinished: (result, details) => report.show(result, details)
    }

    component Progress: Column {
        width: parent.width
        ProgressTrack {
            width: parent.width
            visible: recovery.task.running
            fraction: recovery.task.progress
        }
        ErrorBox {
            width: parent.width
            visible: text.length > 0
            text: recovery.task.error
            canRetry: false
        }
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
        title: qsTr("Restore these keys to revision %1?").arg(String(root.changes.a))
        body: qsTr("A deleted key that has no value at that revision gets its last known value.")
            + (recovery.writes <= 100 ? "" : " " + qsTr("Each transaction writes up to 100 keys."))
        yes: qsTr("Restore")
        danger: true
        ready: recovery.writes > 0
        concerned: recovery.writes
        onRejected: recovery.task.cancel()
        onAccepted: recovery.restore()

        ErrorBox {
            width: parent.width
            visible: root.changes.kubernetes
            text: qsTr("This bypasses the Kubernetes API server. It is safer to export YAML and apply it.")
            grave: false
            canRetry: false
        }
        Progress {}
        ListView {
            id: steps
            readonly property real rowHeight: Math.round(1.7 * Theme.smallSize)
            width: parent.width
            height: Math.min(count * rowHeight, 0.35 * root.Window.height)
            clip: true
            cacheBuffer: 0
            model: recovery.steps
            C.ScrollBar.vertical: ThinScrollBar {}
            delegate: RowLayout {
                id: step
                required property restoreRow row
                width: steps.width - Theme.gapLarge
                height: steps.rowHeight

                SmallText {
                    Layout.fillWidth: true
                    text: step.row.name
                    isData: true
                    fixed: true
                    elide: Text.ElideMiddle
                }
                SmallText {
                    text: step.row.action
                    color: step.row.removes ? Theme.color.danger
                        : step.row.writes ? Theme.color.accent : Theme.color.warning
                }
            }
        }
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

        Progress {}
    }
}
