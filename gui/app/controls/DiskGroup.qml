// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The disk under the log of the selected node.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

ControlGroup {
    id: root

    required property Session session
    property bool available: true  // the selected node supports disk faults
    readonly property FaultSettings faults: session.faults
    readonly property string node: session.roster.selected

    title: node.length > 0 ? qsTr("%1’s disk").arg(node) : qsTr("Disk")
    summary: node.length === 0 ? qsTr("select a node")
           : !available ? ""
           : faults.diskFails ? qsTr("next fsync fails")
           : faults.diskDelayMs >= 86400000 ? qsTr("frozen")
           : faults.diskDelayMs > 0 ? qsTr("+%1 ms").arg(faults.diskDelayMs) : qsTr("healthy")

    Footnote {
        visible: !root.available
        text: qsTr("Disk faults need a local Raftarium node.")
    }
    ValueSlider {
        width: parent.width
        visible: root.available
        enabled: root.node.length > 0
        name: qsTr("Extra fsync delay")
        from: 0; to: 2000; stepSize: 50
        value: root.faults.diskDelayMs
        valueText: qsTr("%1 ms").arg(Math.round(position))
        onChosen: value => root.faults.setDiskDelay(Math.round(value))
    }
    PushButton {
        width: parent.width
        visible: root.available
        enabled: root.node.length > 0 && !root.faults.diskFails
        text: qsTr("Fail next fsync")
        hint: qsTr("The node will exit because it can no longer guarantee durability")
        danger: true
        onClicked: root.faults.failDisk()
    }
}
