// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This page lists the clusters that are saved on this machine.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Theme

Item {
    id: root

    required property ClusterOpener opener
    readonly property Item first: list
    readonly property string chosen: (list.currentItem as SavedClusterRow)?.name ?? ""
    signal accepted()

    ListView {
        id: list
        anchors.fill: parent
        model: root.opener.saved
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        highlightMoveDuration: 0
        activeFocusOnTab: count > 0
        Accessible.role: Accessible.List
        Accessible.name: qsTr("Saved clusters")
        Keys.onReturnPressed: root.accepted()
        Keys.onEnterPressed: root.accepted()
        delegate: SavedClusterRow {
            width: list.width
            selected: ListView.isCurrentItem
            focused: list.activeFocus
            onPicked: {
                list.currentIndex = index
                list.forceActiveFocus()
            }
            onTaken: root.accepted()
        }
    }
    TextLabel {
        anchors { left: parent.left; right: parent.right }
        visible: list.count === 0
        text: qsTr("No saved clusters yet. New clusters are saved automatically and kept until you delete them.")
        quiet: true
        wrapMode: Text.Wrap
    }
}
