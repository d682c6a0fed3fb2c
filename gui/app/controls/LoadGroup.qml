// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients that write all the time.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

ControlGroup {
    id: root

    required property Session session
    readonly property LoadControl load: session.load

    title: qsTr("Load")
    summary: load.running ? qsTr("%1 writes/s").arg(load.perSecond) : qsTr("off")
    unfolded: false

    Toggle {
        width: parent.width
        text: qsTr("Generate writes")
        enabled: !root.session.api.readOnly
        checked: root.load.running
        onToggled: {
            if (checked) {
                root.load.start()
                root.session.actions.say("", root.load.line, false)
            } else {
                root.load.stop()
            }
            checked = Qt.binding(() => root.load.running)
        }
    }
    Footnote {
        visible: root.session.api.readOnly
        text: qsTr("This connection is read-only. You can allow writes from the menu.")
    }
    ValueSlider {
        width: parent.width
        name: qsTr("Writes")
        readonly property var rates: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000]
        from: 0; to: rates.length - 1; stepSize: 1
        value: rates.indexOf(root.load.rate)
        valueText: qsTr("%1/s").arg(rates[Math.round(position)])
        onChosen: value => root.load.rate = rates[Math.round(value)]
    }
    TextLabel {
        width: parent.width
        visible: root.load.running
        text: root.load.latencyText.length > 0 ? root.load.latencyText : qsTr("no response yet")
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        width: parent.width
        visible: root.load.failedPerSecond > 0
        text: qsTr("%1 failed/s").arg(root.load.failedPerSecond)
        color: Theme.color.danger
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        width: parent.width
        visible: root.load.problem.length > 0
        text: root.load.problem
        isData: true
        quiet: true
        font.pixelSize: Theme.smallSize
        wrapMode: Text.Wrap
        maximumLineCount: 3
    }
}
