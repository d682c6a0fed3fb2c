// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NoVersions takes the place of an empty history. It says how much was searched, and offers to search further.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property KeyHistory history
    readonly property bool applies: history.known && !history.written && history.error.length === 0

    visible: applies
    spacing: Theme.gapLarge

    EmptyState {
        anchors.horizontalCenter: parent.horizontalCenter
        title: root.history.truncated || root.history.source.incomplete
            ? qsTr("No versions found so far") : qsTr("No stored versions")
        text: !root.history.confirmed ? qsTr("The search is incomplete, because the server did not confirm its end.")
            : root.history.truncated
            ? qsTr("The key has not changed since revision %1. Older revisions were not searched.")
                .arg(String(root.history.searchedFrom))
            : root.history.source.incomplete ? qsTr("The key may have been on a damaged page.")
            : root.history.source.recorded ? qsTr("The recording has no change of this key.")
            : root.history.compactRevision > 0
            ? qsTr("The store has no versions from before the compaction at revision %1.")
                .arg(String(root.history.compactRevision))
            : qsTr("No version of this key is stored.")
    }
    OlderVersionsButton {
        anchors.horizontalCenter: parent.horizontalCenter
        visible: root.history.truncated
        history: root.history
    }
}
