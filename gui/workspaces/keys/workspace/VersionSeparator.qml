// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This row of the version list starts a generation, marks the compaction boundary, or loads other versions.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property versionRow row
    required property KeyHistory history
    readonly property string created: String(row.created)
    readonly property string deleted: String(row.deleted)
    signal latestRequested()
    implicitHeight: Math.round(Theme.smallSize * 1.5 + 1.5 * Theme.gap)

    component Rule: Rectangle {
        Layout.fillWidth: true
        implicitHeight: 1
        color: Theme.color.warning
    }

    Rectangle {
        anchors.fill: parent
        anchors.topMargin: 3
        anchors.bottomMargin: 3
        visible: root.row.kind === VersionKind.Generation
        radius: Theme.radiusSmall
        color: Theme.color.hover

        RowLayout {
            anchors.fill: parent
            anchors.leftMargin: Theme.gap
            spacing: Theme.gap

            TextLabel {
                text: root.row.generation > 0 ? qsTr("Generation %1").arg(root.row.generation) : qsTr("Generation")
                font.pixelSize: Theme.smallSize
                font.weight: Font.DemiBold
            }
            TextLabel {
                Layout.fillWidth: true
                text: root.row.deleted === 0 ? qsTr("created at %1").arg(root.created)
                    : root.row.created === 0 ? qsTr("deleted at revision %1").arg(root.deleted)
                    : qsTr("created at %1, deleted at %2").arg(root.created).arg(root.deleted)
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
    }
    RowLayout {
        anchors.fill: parent
        visible: root.row.kind === VersionKind.Compaction
        spacing: Theme.gap

        Rule {}
        TextLabel {
            text: qsTr("Compacted at %1").arg(String(root.row.revision))
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold
        }
        Rule {}
    }
    PushButton {
        anchors.centerIn: parent
        visible: root.row.kind === VersionKind.Newer
        small: true
        text: qsTr("Show the latest versions")
        onClicked: root.latestRequested()
    }
    OlderVersionsButton {
        anchors.centerIn: parent
        visible: root.row.kind === VersionKind.Older
        history: root.history
    }
}
