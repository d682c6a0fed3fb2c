// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This panel, which the Faults button opens, sets the pace and the faults of the links and disks.

import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property Session session
    property bool offersWrite: false  // the tasks of lessons and exercises send students here to write a given key

    objectName: "faultsPanel"
    implicitWidth: 232 * Theme.u
    clip: true

    ClusterCapabilities {
        id: can
        session: root.session
        active: root.visible
    }
    ScrollPane {
        id: scroll
        anchors { fill: parent; margins: Theme.gapLarge; rightMargin: 0 }
        contentHeight: groups.height

        LazyLoader {
            id: groups
            width: scroll.innerWidth
            needed: root.visible
            // qmllint disable unqualified
            sourceComponent: Column {
                spacing: Theme.gap + Theme.gapSmall
                enabled: root.session.controllable

                WriteGroup {
                    visible: root.offersWrite
                    session: root.session
                }
                Footnote {
                    objectName: "remoteNote"
                    visible: can.remote
                    text: can.linkFaults
                          ? qsTr("This cluster runs elsewhere, so faults can affect only your own learner.")
                          : qsTr("This cluster runs elsewhere, so its pace, links and disks cannot be controlled.")
                }
                LinksGroup {
                    visible: can.linkFaults
                    session: root.session
                }
                DiskGroup {
                    visible: can.diskFaults || !can.remote
                    session: root.session
                    capabilities: can
                }
                PaceGroup {
                    visible: !can.remote
                    session: root.session
                    capabilities: can
                }
                LoadGroup { session: root.session }
                ChaosGroup {
                    visible: !can.remote
                    session: root.session
                }
            }
            // qmllint enable unqualified
        }
    }
}
