// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterTitle names one of two clusters that are shown side by side, and its leader and term if there is room.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Row {
    id: root

    required property Session session
    required property real maxWidth
    property alias name: nameLabel.text
    readonly property real nameWidth: nameLabel.width

    height: Theme.controlHeight
    spacing: Theme.gap

    TextLabel {
        id: nameLabel
        anchors.verticalCenter: parent.verticalCenter
        isData: true
        font.pixelSize: Theme.titleSize
        font.weight: Font.DemiBold
    }
    TextLabel {
        anchors.verticalCenter: parent.verticalCenter
        visible: root.session.summary.leaderName.length > 0
                 && root.nameWidth + root.spacing + implicitWidth <= root.maxWidth
        text: qsTr("%1 is the leader in term %2").arg(root.session.summary.leaderName).arg(root.session.summary.term)
        quiet: true
    }
}
