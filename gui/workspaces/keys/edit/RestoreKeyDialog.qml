// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog restores version A or B of a key.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Dialog {
    id: root

    required property KeyHistory history
    required property KeyActs acts
    readonly property bool canRestoreA: history.a > 0 && history.a !== history.newest
    readonly property bool canRestoreB: history.b > 0 && history.b !== history.newest
    readonly property bool available: canRestoreA || canRestoreB
    readonly property string buttonText: canRestoreA === canRestoreB ? qsTr("Restore…")
        : qsTr("Restore %1…").arg(canRestoreA ? "A" : "B")
    // These are fixed when the dialog opens, so a write in the meantime makes the restore fail.
    property real a: 0
    property real b: 0
    property var key  // bytes, for which QML has no type
    property real lastChange: 0
    property bool exists: false

    function ask() {
        a = root.canRestoreA && root.history.nextChangeAfter(root.history.a) > root.history.compactRevision
            ? root.history.a : 0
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
        visible: root.a > 0 && root.b > 0
        isData: true
        choices: [`A ${root.a}`, `B ${root.b}`]
        onChosen: index => root.choose(index)
    }
}
