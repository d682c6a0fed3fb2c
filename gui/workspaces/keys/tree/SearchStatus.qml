// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SearchStatus shows how far a search has come, and lets the user cancel it.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

RowLayout {
    id: root

    required property KeyTree tree
    readonly property string searched: String(tree.searched)
    readonly property bool stopped: tree.searched < tree.toSearch
    readonly property string deletedStatus: !tree.confirmed
        ? qsTr("The search is incomplete: the server did not confirm its end")
        : stopped ? qsTr("Searched back to revision %1").arg(String(tree.searchedFrom))
        : tree.foundKeys > tree.listedRows
        ? qsTr("Showing the first %1 of %2 deleted keys").arg(tree.listedRows).arg(String(tree.foundKeys))
        : tree.source.recoveredAll ? qsTr("Includes keys from before the last compaction")
        : tree.source.hasRecovered ? qsTr("Deleted keys that are older than the WAL may be missing")
        : qsTr("Keys deleted since the last compaction")
    property string completeText: qsTr("Search complete. Results update live.")

    spacing: Theme.gap
    visible: tree.searches && tree.toSearch > 0

    TextLabel {
        Layout.fillWidth: true
        Layout.preferredHeight: cancel.implicitHeight
        text: root.tree.where === KeyTree.Deleted ? root.deletedStatus
            : root.tree.searching ? qsTr("Searched %1 of %Ln keys", "", root.tree.toSearch).arg(root.searched)
            : root.stopped ? qsTr("Stopped after %1 of %Ln keys", "", root.tree.toSearch).arg(root.searched)
            : root.completeText
        quiet: true
        wrapMode: Text.Wrap
        fontSizeMode: Text.Fit
        minimumPixelSize: 10
        font.pixelSize: Theme.smallSize
    }
    PushButton {
        id: cancel
        visible: root.tree.searching
        small: true
        text: qsTr("Cancel")
        onClicked: root.tree.cancelSearch()
    }
    PushButton {
        visible: !root.tree.searching && (root.tree.hasOlder || !root.tree.confirmed)
        small: true
        text: root.tree.hasOlder ? qsTr("Search older") : qsTr("Search again")
        hint: root.tree.source.remote ? qsTr("etcd delays writes while it scans its history.") : ""
        onClicked: root.tree.hasOlder ? root.tree.searchOlder() : root.tree.reload()
    }
}
