// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WriteDialog imports, copies, moves or restores keys. It previews the plan while the user fills in the form, and
// reports the outcome for each key afterward.
import QtQuick
import Raftarium.Files
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Dialog {
    id: root

    required property Session session
    required property HistorySource store
    readonly property KeyScope scope: KeyScope { store: root.store }
    readonly property WriteTarget target: WriteTarget { session: root.session }
    readonly property alias needsHistory: scopeForm.needsHistory
    readonly property bool imports: preview.operation === WritePreview.Import
    readonly property bool restores: preview.operation === WritePreview.Restore
    readonly property bool copies: !imports && !restores
    readonly property bool moves: preview.operation === WritePreview.Move
    readonly property bool writing: preview.phase === WritePreview.Writing
    readonly property bool written: preview.phase === WritePreview.Written
    readonly property bool locked: target.isOpenCluster && session.api.readOnly
    property alias importPath: file.text
    readonly property string obstacle: imports && file.text.trim().length === 0
        ? qsTr("Choose a file from Raftarium’s Export, “etcdctl get --prefix -w json” or “consul kv export”.")
        : !imports && scopeForm.obstacle.length > 0 ? scopeForm.obstacle
        : target.name.length === 0 ? qsTr("Choose the cluster to write to.")
        : target.isOpenCluster && !session.api.reachable ? qsTr("No node is reachable.")
        : copies && !to.readable ? to.problem
        : copies && target.isOpenCluster && to.text === scope.keyText
        ? (scope.prefix ? qsTr("Enter the new prefix.") : qsTr("Enter the new name.")) : ""
    property string sourceWarning  // why the keys that are read from the open cluster may be wrong
    property bool closedForPause: false
    signal targetRequested(target: WriteTarget)
    signal keysWritten()

    // Set the scope first. `operation` is a WritePreview.Operation.
    function ask(operation: int, overwrites: bool) {
        if (!writing) {
            preview.operation = operation
            overwrite.checked = overwrites
            scopeForm.showScope()
            to.show(scope.key)
            if (!store.source.offline)
                target.useOpenCluster()
            preview.planAgain()
        }
        closedForPause = false
        open()
        imports ? file.forceActiveFocus() : copies && scope.keyText.length > 0 ? to.forceActiveFocus()
            : scopeForm.takeFocus()
        to.selectAll()
    }

    width: Math.min(900 * Theme.u, parent.Window.width - 2 * Theme.gapLarge)
    title: written ? (preview.complete ? qsTr("Finished: %Ln changes were written to %1", "", preview.plannedKeys)
            : qsTr("Not finished: %1 of %Ln changes were written to %2", "", preview.plannedKeys)
                .arg(preview.writtenKeys.toLocaleString(Qt.locale("en_US"), "f", 0))).arg(target.name)
        : [qsTr("Import keys"), qsTr("Copy keys"), qsTr("Move keys"),
           scope.ofChanges ? qsTr("Undo the selected changes") : qsTr("Restore keys")][preview.operation]
    yes: written ? "" : [qsTr("Import"), qsTr("Copy"), qsTr("Move"), qsTr("Restore")][preview.operation]
    cancelText: writing ? qsTr("Stop") : written ? qsTr("Close") : qsTr("Cancel")
    ready: preview.writable && !locked
    danger: !written && preview.destroyedKeys > 0
    concerned: preview.phase === WritePreview.Planned ? preview.destroyedKeys : 0
    staysOpen: true
    onAccepted: {
        preview.write()
        // The writes wait until the user runs the cluster, so the dialog must get out of the way.
        closedForPause = writing && target.isOpenCluster && session.time.showsPausedCluster
        if (closedForPause) {
            session.actions.say(qsTr("The cluster is paused, so a write waits until you run it."), "", false)
            close()
        }
    }
    onRejected: if (writing && !closedForPause) preview.work.cancel()

    WritePreview {
        id: preview
        active: root.visible && root.obstacle.length === 0
        scope: root.scope
        target: root.target
        file: file.text
        to: to.text.length > 0 ? to.bytes() : ""
        overwrite: overwrite.checked
        onFinished: {
            root.keysWritten()
            root.open()
        }
    }
    Column {
        id: form
        width: parent.width
        visible: !root.written
        enabled: !root.writing
        spacing: Theme.gap

        FormRow {
            width: form.width
            labelWidth: scopeForm.labelWidth
            visible: root.imports
            label: qsTr("File")

            PathField {
                id: file
                width: parent.width
                placeholderText: qsTr("file")
            }
        }
        ScopeForm {
            id: scopeForm
            width: form.width
            visible: root.visible && !root.imports
            scope: root.scope
            hasTime: root.restores
            label: root.copies ? qsTr("From") : qsTr("Keys")
        }
        FormRow {
            width: form.width
            labelWidth: scopeForm.labelWidth
            visible: root.copies
            label: qsTr("To")

            ByteField {
                id: to
                objectName: "copyTarget"
                width: parent.width
                placeholderText: root.scope.prefix ? qsTr("new prefix") : qsTr("new name")
                Accessible.name: qsTr("To")
            }
        }
        FormRow {
            width: form.width
            labelWidth: scopeForm.labelWidth
            label: qsTr("Cluster")

            Row {
                id: targetRow
                readonly property real room: parent.width - overwrite.width - (choose.visible ? choose.width : 0)
                    - 3 * Theme.gap
                spacing: Theme.gap

                TextLabel {
                    id: targetName
                    objectName: "targetName"
                    width: Math.min(implicitWidth, targetRow.room)
                    height: Theme.controlHeight
                    visible: root.target.name.length > 0
                    text: root.target.name
                    isData: true
                    font.weight: Font.DemiBold
                }
                SmallText {
                    height: Theme.controlHeight
                    visible: preview.clusterId.length > 0
                        && targetName.width + implicitWidth + Theme.gap <= targetRow.room
                    text: `ID ${preview.clusterId}`
                    isData: true
                    quiet: true
                }
                PushButton {
                    id: choose
                    visible: root.store.source.offline || preview.operation === WritePreview.Copy
                    primary: root.target.name.length === 0
                    letters: Theme.smallSize
                    text: primary ? qsTr("Choose a cluster…") : qsTr("Change…")
                    onClicked: root.targetRequested(root.target)
                }
            }
            Toggle {
                id: overwrite
                anchors.right: parent.right
                width: Math.ceil(contentItem.implicitWidth)
                text: root.scope.ofChanges ? qsTr("Overwrite newer changes")
                    : root.restores && root.target.isOpenCluster && root.scope.prefix && !root.scope.deleted
                    ? qsTr("Overwrite or delete newer keys") : qsTr("Overwrite existing keys")
            }
        }
        WrappedLabel {
            visible: text.length > 0 && !root.imports
            text: root.sourceWarning
            color: Theme.color.danger
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold
        }
    }
    SmallText {
        id: explanation
        width: parent.width
        visible: text.length > 0
        text: root.written ? (preview.complete ? ""
                : qsTr("To finish, click “Preview again”. It compares the keys with the cluster as it is now."))
            : root.scope.ofChanges && root.restores
            ? qsTr("Keys get back their value at A, or else their last known value. Keys added since A are deleted.")
            : root.copies && root.scope.revision > 0
            ? qsTr("The keys are copied as of revision %1.").arg(String(root.scope.revision)) : ""
        wrapMode: Text.Wrap
    }
    PlanView {
        readonly property real above: (form.visible ? form.height : reportButtons.height)
            + (explanation.visible ? explanation.height : 0) + (root.counts ? 1.5 * Theme.controlHeight : 0)
        width: parent.width
        height: Math.max(100 * Theme.u, Math.min(520 * Theme.u, Window.height - 13.5 * Theme.bodySize) - above)
        preview: preview
        placeholder: root.obstacle
        emptyText: root.scope.deleted
            ? qsTr("No deleted keys match. Check the name, including any leading slash. If the keys still exist in "
                + "this store, choose “All keys as of revision”.")
            : qsTr("No keys match. Check the name, including any leading slash.")
    }
    Row {
        id: reportButtons
        visible: root.written
        spacing: Theme.gap

        PushButton {
            visible: !preview.complete
            primary: true
            text: qsTr("Preview again")
            onClicked: preview.planAgain()
        }
        PushButton {
            text: qsTr("Copy report")
            onClicked: Clip.copy(preview.reportText())
        }
    }
}
