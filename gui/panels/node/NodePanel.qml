// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Node tab: what the selected member is and knows at the playhead, and its process as it is now.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property alias shownNode: view.name

    NodeView { id: view; session: root.session; active: root.visible }
    LatencyView { id: latency; session: root.session; active: root.visible && view.hasLatency }
    ProcessView { id: process; session: root.session; active: root.visible && view.name.length > 0 }

    EmptyState {
        anchors.centerIn: parent
        visible: view.name.length === 0
        title: qsTr("No node is selected")
        text: qsTr("Click a node, or press 1 to 9.")
    }

    PanelScroll {
        anchors.fill: parent
        visible: view.name.length > 0

        NodeHead { id: head; width: parent.width; session: root.session; view: view }
        Footnote { text: view.staleness }
        Footnote {
            text: view.process === NodeProcess.Unreachable ? view.processText : ""
            isData: true
        }
        LogSteps { width: parent.width; visible: head.down || view.anyFacet; view: view }
        PeerTable { width: parent.width; visible: view.progress.length > 0; view: view }
        FollowerFacts { width: parent.width; visible: following.leader !== undefined; view: view }
        FactSources {
            width: parent.width
            visible: view.sources.count > 0
            view: view
        }
        LatencyPlots { width: parent.width; visible: view.hasLatency; latency: latency }
        ProcessFacts { width: parent.width; visible: view.peerUrl.length > 0 || process.here; session: root.session; view: view; process: process }
        ShellBox { width: parent.width; visible: process.here; session: root.session; process: process }
    }
}
