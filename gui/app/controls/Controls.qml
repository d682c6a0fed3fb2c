// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What can be set for the whole cluster, in groups (controls/). What ends a disturbance is always in reach.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property Session session
    property bool partitionTool: false
    signal partitionToolAsked()

    implicitWidth: 232 * Theme.u
    clip: true

    ClusterCapabilities {
        id: can

        session: root.session
        active: root.visible
    }
    T.ScrollView {
        id: scroll
        anchors { left: parent.left; right: parent.right; top: parent.top; bottom: foot.top; margins: Theme.gapLarge; bottomMargin: Theme.gap + 1 }
        contentWidth: availableWidth
        contentHeight: groups.height
        clip: true

        Flickable {
            contentWidth: scroll.width
            contentHeight: groups.height
            boundsBehavior: Flickable.StopAtBounds

            Column {
                id: groups
                width: scroll.width
                spacing: Theme.gap + Theme.gapSmall
                enabled: root.session.controllable

                WriteGroup { session: root.session }
                Footnote {
                    objectName: "remoteNote"
                    visible: can.remote
                    text: can.linkFaults
                          ? qsTr("This cluster runs elsewhere, so faults can affect only your own learner.")
                          : qsTr("This cluster runs elsewhere, so its pace, links and disks cannot be controlled.")
                }
                PaceGroup {
                    visible: !can.remote
                    session: root.session
                    capabilities: can
                }
                LinksGroup {
                    visible: can.linkFaults
                    session: root.session
                }
                DiskGroup {
                    visible: can.diskFaults || !can.remote
                    session: root.session
                    available: can.selectedDiskFaults
                }
                LoadGroup { session: root.session }
                ChaosGroup {
                    visible: !can.remote
                    session: root.session
                }
                ClusterGroup {
                    visible: !can.remote
                    session: root.session
                    whyNoFork: can.whyNoFork
                }
            }
        }
    }
    Rectangle {
        anchors { left: parent.left; right: parent.right; bottom: foot.top; bottomMargin: Theme.gap }
        visible: foot.visible
        height: 1
        color: Theme.color.line
    }
    Column {
        id: foot
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge }
        visible: can.linkFaults
        height: visible ? implicitHeight : 0
        spacing: Theme.gapSmall
        enabled: root.session.controllable

        PushButton {
            width: parent.width
            text: qsTr("Draw a partition")
            hint: qsTr("Drag a line between nodes (P)")
            checkable: false
            primary: root.partitionTool
            onClicked: root.partitionToolAsked()
        }
        PushButton {
            width: parent.width
            text: root.session.summary.faultCount > 0 ? qsTr("Heal all (%n cut)", "", root.session.summary.faultCount) : qsTr("Heal all")
            hint: qsTr("Restore all links")
            danger: true
            onClicked: root.session.actions.healAll()
        }
    }
}
