// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog deletes the key, but only if it is still at the revision that was on screen when the dialog opened.
import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Dialog {
    id: root

    required property Session session
    required property KeyHistory history
    property var key  // bytes, for which QML has no type
    property real revision: 0
    readonly property ClusterCapabilities can: ClusterCapabilities { session: root.session }

    function ask() {
        key = history.key
        revision = history.newest
        title = qsTr("Delete %1?").arg(history.shortText)
        body = qsTr("The key is deleted only if it is unchanged since revision %1. "
                    + "Its history remains readable until the store is compacted.").arg(String(revision))
        // The guarded command is a pipeline that no student would type, but real data deserves it.
        command = session.actions.deleteCommand(key, can.remote ? revision : 0)
        open()
    }

    yes: qsTr("Delete")
    danger: true
    onAccepted: session.actions.deleteKey(key, revision)
}
