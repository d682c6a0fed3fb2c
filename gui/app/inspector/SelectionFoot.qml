// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// At the foot of the inspector, whatever tab is open: what is selected, under all its names, and above them the write traced
// through the cluster. Its line stays without a selection: so nothing above it moves when one is made or ends.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property Session session
    property real room  // that the list of the instants may take
    readonly property real inset: Theme.gapLarge * 0.75

    implicitHeight: content.height + 2 * Theme.gap

    Column {
        id: content
        x: root.inset
        y: Theme.gap
        width: parent.width - 2 * x
        spacing: Theme.gap

        TraceStrip {
            width: parent.width
            visible: root.session.selection.any && root.session.links.traced && known
            listHeight: Math.min(440 * Theme.u, root.room)
            session: root.session
        }
        Item {
            width: parent.width
            height: Math.max(chips.visible ? chips.height : 0, clear.height)
            TextLabel {
                anchors.verticalCenter: parent.verticalCenter
                width: parent.width
                visible: !root.session.selection.any
                text: qsTr("Select an entry to see its WAL record and revision.")
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            CrossChips {
                id: chips
                anchors.verticalCenter: parent.verticalCenter
                width: parent.width - clear.width - Theme.gapSmall
                session: root.session
            }
            IconButton {
                id: clear
                visible: root.session.selection.any
                anchors { right: parent.right; top: parent.top }
                size: Theme.controlHeight * 0.82
                text: "×"
                hint: qsTr("Clear selection (Escape)")
                onClicked: root.session.selection.clear()
            }
        }
    }
}
