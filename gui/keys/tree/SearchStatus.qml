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
    readonly property string total: String(tree.toSearch)
    readonly property bool stopped: tree.searched < tree.toSearch
    readonly property string deletedStatus: tree.searching
        ? qsTr("Searched up to revision %1 of %2").arg(searched).arg(total)
        : stopped ? qsTr("Stopped at revision %1 of %2").arg(searched).arg(total)
        : tree.foundKeys > tree.listedRows
        ? qsTr("Showing the first %1 of %2 deleted keys").arg(tree.listedRows).arg(String(tree.foundKeys))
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
}
