// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This group sets the faults of all disks, or of the selected node's disk.

import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

ControlGroup {
    id: root

    required property Session session
    required property ClusterCapabilities capabilities
    readonly property FaultSettings faults: session.faults
    readonly property string node: session.roster.selected
    readonly property bool hasChoice: capabilities.diskFaults && !capabilities.remote
    property bool one: session.roster.marked.length > 0
    readonly property bool all: hasChoice && !one
    readonly property bool available: all || capabilities.selectedDiskFaults
    readonly property int faultyCount: session.summary.faultyDisks.length
    readonly property bool mixed: all && faultyCount > 0 && faultyCount < session.roster.names.length

    title: all ? qsTr("Disks") : node.length > 0 ? qsTr("%1’s disk").arg(node) : qsTr("Disk")
    summary: mixed ? qsTr("mixed")
           : node.length === 0 ? qsTr("select a node")
           : !available ? ""
           : faults.diskFails ? qsTr("next fsync fails")
           : faults.diskDelayMs >= 86400000 ? qsTr("frozen")
           : faults.diskDelayMs > 0 ? qsTr("+%1 ms").arg(faults.diskDelayMs) : qsTr("healthy")

    Segments {
        width: parent.width
        visible: root.hasChoice
        choices: [qsTr("All disks"), qsTr("One disk")]
        current: root.all ? 0 : 1
        onChosen: index => root.one = index === 1
    }
    Footnote {
        visible: !root.available
        text: qsTr("Disk faults need a local Raftarium node.")
    }
    ValueSlider {
        objectName: "diskDelay"
        width: parent.width
        visible: root.available
        enabled: root.node.length > 0
        name: qsTr("Extra fsync delay")
        from: 0; to: 2000; stepSize: 50
        value: root.mixed ? 0 : root.faults.diskDelayMs
        valueText: root.mixed && !pressed ? qsTr("mixed") : qsTr("%1 ms").arg(Math.round(position))
        onChosen: value => root.all ? root.faults.setAllDiskDelays(Math.round(value))
                                    : root.faults.setDiskDelay(Math.round(value))
    }
    PushButton {
        width: parent.width
        visible: root.available && !root.all
        enabled: root.node.length > 0 && !root.faults.diskFails
        text: qsTr("Fail next fsync")
        hint: qsTr("The node will exit because it can no longer guarantee durability")
        danger: true
        onClicked: root.faults.failDisk()
    }
}
