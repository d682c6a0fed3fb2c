// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScopeForm lets the user change which keys an export, a copy, a move or a restore is about.
import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property KeyScope scope
    property bool hasTime: true  // offers deleted keys and older revisions
    property string label: qsTr("Keys")
    property real labelWidth: 7 * Theme.bodySize
    readonly property HistorySource store: scope.store
    readonly property KeySource source: store.source
    readonly property bool needsHistory: visible && hasTime && !scope.ofChanges && !source.recorded
        && (scope.deleted || scope.revision > 0 && scope.revision < source.compactRevision && store.hasWal)
    property real newestRevision: 0  // when the dialog opened
    readonly property bool scanIsOld: source.remote && !store.needsScan && store.revision < newestRevision
    readonly property OfflineSource files: source.offline ? source.session.offline : null
    // What must still happen before the keys can be read, or nothing.
    readonly property string obstacle: scope.ofChanges ? ""
        : !keyField.readable ? keyField.problem
        : !scope.prefix && keyField.length === 0 ? qsTr("Enter a key.")
        : files?.state === OfflineSource.Loading ? qsTr("Waiting for the files to be read…")
        : files && files.state !== OfflineSource.Loaded
        ? qsTr("The files have not been read in full. Close this dialog, and finish reading them first.")
        : !source.ready ? qsTr("No node is reachable.")
        : !needsHistory ? ""
        : store.task.running ? qsTr("Reading the history: %1%").arg(Math.round(100 * store.task.progress))
        : store.task.error.length > 0 ? store.task.error
        : store.needsScan ? qsTr("Finding deleted keys takes a scan of every stored version, which delays other "
            + "clients’ writes. On a busy cluster, open a copy of a data directory instead.")
        : scanIsOld ? qsTr("The last scan ends at revision %1, so it may miss deletions and newer values. Scan again.")
            .arg(String(store.revision))
        : store.walPending || store.revision === 0 ? qsTr("The history has not been read yet.") : ""

    // Call this after setting the scope.
    function showScope() {
        newestRevision = store.newestRevision
        keyField.show(scope.key)
        revisionField.text = scope.revision > 0 ? String(scope.revision) : ""
    }
    function takeFocus() {
        if (keyField.visible)
            keyField.forceActiveFocus()
    }
    // A history that was read earlier does not know the latest deletions.
    function refreshHistory() {
        if (needsHistory && !source.offline && !source.remote)
            store.catchUp()
    }

    spacing: Theme.gap
    onNeedsHistoryChanged: refreshHistory()

    FormRow {
        width: root.width
        labelWidth: root.labelWidth
        label: root.label

        ByteField {
            id: keyField
            objectName: "scopeKey"
            width: parent.width - kind.width - Theme.gap
            visible: root.scope.selectedCount === 0
            placeholderText: root.scope.prefix ? qsTr("all keys") : qsTr("key")
            Accessible.name: root.label
            onTextChanged: if (readable) root.scope.key = bytes()
            onFormChanged: if (readable) root.scope.key = bytes()
        }
        Segments {
            id: kind
            anchors.right: parent.right
            width: 11 * Theme.bodySize
            visible: keyField.visible
            letters: Theme.smallSize
            choices: [qsTr("One key"), qsTr("Prefix")]
            current: root.scope.prefix ? 1 : 0
            onChosen: index => root.scope.prefix = index === 1
        }
        TextLabel {
            width: parent.width
            height: Theme.controlHeight
            visible: !keyField.visible
            text: root.scope.keyText.length === 0 ? qsTr("%Ln selected", "", root.scope.selectedCount)
                : qsTr("%Ln selected in %1", "", root.scope.selectedCount).arg(root.scope.keyText.slice(0, 200))
            font.weight: Font.DemiBold
        }
    }
    FormRow {
        width: root.width
        labelWidth: root.labelWidth
        visible: root.hasTime && !root.scope.ofChanges
        label: qsTr("Values")

        Segments {
            id: time
            width: parent.width - revisionField.width - Theme.gap
            enabled: !root.source.recorded
            letters: Theme.smallSize
            choices: [qsTr("Keys deleted since revision"), qsTr("All keys as of revision")]
            current: root.scope.deleted ? 0 : 1
            onChosen: index => root.scope.deleted = index === 0
        }
        Field {
            id: revisionField
            objectName: "scopeRevision"
            anchors.right: parent.right
            width: kind.width
            placeholderText: root.scope.deleted ? qsTr("any") : qsTr("latest")
            Accessible.name: qsTr("Revision")
            validator: NumberValidator { RegularExpressionValidator { regularExpression: /[0-9 ,.]{0,15}/ } }
            onTextChanged: root.scope.revision = Number(text.replace(/[^0-9]/g, ""))
        }
    }
    FormRow {
        width: root.width
        labelWidth: root.labelWidth
        visible: root.needsHistory && !root.source.offline && !root.store.task.running
            && (root.source.remote || root.store.task.canceled || root.store.task.error.length > 0
                || root.store.revision > 0 && root.store.revision < root.store.newestRevision)
        label: qsTr("History")

        PushButton {
            id: scan
            text: root.store.needsScan ? qsTr("Scan") : qsTr("Scan again")
            primary: root.store.needsScan || root.scanIsOld
            onClicked: root.store.refresh()
        }
        SmallText {
            x: scan.width + Theme.gap
            height: scan.height
            visible: !root.store.needsScan
            text: qsTr("Deletions after revision %1 are not included.").arg(String(root.store.revision))
            quiet: true
        }
    }
}
