// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MoveBar takes the place of the action bar in a puzzle. It has the moves that concern no single node.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Theme

Row {
    id: root

    required property MoveSource moves  // may be null
    property bool partitioning: false   // the next drag draws a partition
    signal partitioningRequested(bool on)

    height: Theme.controlHeight
    spacing: Theme.gapSmall
    Accessible.role: Accessible.ToolBar
    Accessible.name: qsTr("Moves")

    PushButton {
        visible: root.moves?.canPartition ?? false
        outlined: root.partitioning
        text: qsTr("Partition")
        hint: qsTr("Drag a line between nodes")
        onClicked: root.partitioningRequested(!root.partitioning)
    }
    Repeater {
        model: Array.from(root.moves?.all ?? []).filter(move => move.node.length === 0)

        PushButton {
            required property var modelData

            text: modelData.label
            isData: true
            onClicked: root.moves.chosen(modelData.line)
        }
    }
}
