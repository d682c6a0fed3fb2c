// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TransferDialogs opens the dialogs of Import, Export, Copy, Move and Restore, filled in from what is selected.
import QtQuick
import Raftarium.Keys

Item {
    id: root

    required property KeyCommands commands
    required property HistorySource store
    property bool showsUnplaced: false  // the selected version of the key has no known revision
    property string dataVerdict
    property alias importPath: writeDialog.importPath
    readonly property string sourceWarning: dataVerdict.length === 0 ? ""
        : qsTr("%1. The keys are read from a node that may have wrong values, so repair the cluster first.")
            .arg(dataVerdict)
    readonly property KeyBrowser browser: commands.browser
    readonly property KeyHistory history: browser.history
    readonly property bool opened: writeDialog.visible || exportDialog.visible
    readonly property bool needsHistory: writeDialog.needsHistory || exportDialog.needsHistory
    signal targetRequested(target: WriteTarget)
    signal keysMoved()

    function ask(name: string) {
        const scope = name === "export" ? exportDialog.scope : writeDialog.scope
        selectKeys(scope, name === "export" || name === "restore")
        if (name === "export" || name === "restore")
            selectTime(scope, name === "restore")
        else if (name === "copy")
            scope.revision = browser.asOf
        if (name === "export") {
            exportDialog.yaml = commands.changes?.kubernetes ?? false
            exportDialog.ask()
            return
        }
        // Going back to an older revision of the same cluster means replacing the newer values.
        const overwrites = name === "restore" && !browser.source.offline && !scope.deleted && !scope.ofChanges
        writeDialog.ask(["import", "copy", "move", "restore"].indexOf(name), overwrites)
    }
    function restoreAll() {
        writeDialog.scope.setKey("", true)
        writeDialog.ask(WritePreview.Restore, false)
    }
    function selectKeys(scope: KeyScope, takesChanges: bool) {
        if (takesChanges && commands.changes?.rows.selectedCount > 0)
            scope.setChanges(commands.changes)
        else if (commands.hasChecked)
            scope.setChecked(browser.tree)
        else if (commands.hasKey)
            scope.setKey(history.key, false)
        else if (commands.prefixText.length > 0)
            scope.setKey(commands.prefix, true)
        else
            scope.setKey(browser.source.keyPrefix, true)
    }
    function selectTime(scope: KeyScope, restores: bool) {
        const source = browser.source
        if (scope.ofChanges || source.recorded) {
            scope.revision = scope.ofChanges ? 0 : browser.asOf
        } else if (commands.hasKey) {
            // Restoring the current version would change nothing, so A is meant.
            const meansA = restores && !source.offline && history.b === history.newest && history.a > 0
            scope.deleted = history.newest === 0 && (history.b === 0 || showsUnplaced)
            scope.revision = scope.deleted ? 0 : meansA ? history.a : history.b
        } else {
            // A backup is opened for the keys that it has, and a cluster or a data directory for those that it lost.
            const isSelected = commands.hasChecked || commands.prefixText.length > 0
            const wantsDeleted = restores && browser.asOf === 0 && (!source.offline || store.hasWal && !isSelected)
            scope.deleted = wantsDeleted || browser.tree.where === KeyTree.Deleted
                || (commands.changes?.onlyDeleted ?? false)
            scope.revision = scope.deleted ? 0 : browser.asOf
        }
    }

    Connections {
        target: root.browser.source

        // A post-mortem opens the dialog while its files are still loading.
        function onReplaced() {
            if (root.browser.source.offline)
                return
            exportDialog.close()
            if (!writeDialog.writing)
                writeDialog.close()
        }
    }
    WriteDialog {
        id: writeDialog
        objectName: "writeDialog"
        session: root.browser.session
        store: root.store
        sourceWarning: root.sourceWarning
        onTargetRequested: target => root.targetRequested(target)
        onKeysWritten: {
            if (!target.isOpenCluster)
                return
            root.browser.tree.chooseNone()
            root.browser.pin(0)
            if (moves)
                root.keysMoved()
        }
    }
    ExportDialog {
        id: exportDialog
        store: root.store
        sourceWarning: root.sourceWarning
    }
}
