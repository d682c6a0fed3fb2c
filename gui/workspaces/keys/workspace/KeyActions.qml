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
        text: restoreDialog.buttonText
        available: restoreDialog.available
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
    RestoreKeyDialog {
        id: restoreDialog
        history: root.history
        acts: root.acts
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
