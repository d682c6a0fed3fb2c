// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is done to messages on their way: of all links, or of the one between two nodes.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Theme

ControlGroup {
    id: root

    required property Session session
    readonly property FaultSettings faults: session.faults
    readonly property var names: session.roster.names
    readonly property bool one: faults.from.length > 0

    title: qsTr("Links")
    summary: one ? qsTr("%1 – %2").arg(faults.from).arg(faults.to) : ""
    foldable: false

    // What a slider says: not all links need have the same.
    function told(value: int, position: real, pressed: bool, text: string): string {
        return value < 0 && !pressed ? qsTr("mixed") : text.arg(position)
    }

    Segments {
        width: parent.width
        choices: [qsTr("All links"), qsTr("One link")]
        current: root.one ? 1 : 0
        enabled: root.names.length > 1
        onChosen: index => {
            if (index === 0)
                return root.faults.showAll()
            const first = root.session.roster.selected.length > 0 ? root.session.roster.selected : root.names[0]
            root.faults.showLink(first, root.names.find(name => name !== first))
        }
    }
    Repeater {
        model: root.one ? 2 : 0
        Segments {
            id: end
            required property int index
            readonly property string other: index === 0 ? root.faults.to : root.faults.from
            width: root.width
            choices: root.names
            isData: true
            current: root.names.indexOf(end.index === 0 ? root.faults.from : root.faults.to)
            onChosen: chosen => {
                const name = root.names[chosen]
                // Who chooses the other end turns the link round.
                const rest = name === end.other ? (end.index === 0 ? root.faults.from : root.faults.to) : end.other
                if (end.index === 0)
                    root.faults.showLink(name, rest)
                else
                    root.faults.showLink(rest, name)
            }
        }
    }
    Segments {
        width: parent.width
        visible: root.one
        choices: [qsTr("Both ways"), qsTr("%1 → %2").arg(root.faults.from).arg(root.faults.to), qsTr("%1 → %2").arg(root.faults.to).arg(root.faults.from)]
        current: root.faults.way
        onChosen: index => root.faults.way = index
    }
    ValueSlider {
        width: parent.width
        name: qsTr("Delay")
        from: 0; to: 2000; stepSize: 50
        value: Math.max(0, root.faults.delayMs)
        valueText: root.told(root.faults.delayMs, position, pressed, qsTr("%1 ms"))
        onChosen: value => root.faults.setDelay(Math.round(value), Math.max(0, root.faults.jitterMs))
    }
    ValueSlider {
        width: parent.width
        name: qsTr("Loss")
        from: 0; to: 100; stepSize: 5
        value: Math.max(0, root.faults.lossPercent)
        valueText: root.told(root.faults.lossPercent, position, pressed, qsTr("%1%"))
        onChosen: value => root.faults.setLoss(Math.round(value))
    }
    Row {
        width: parent.width
        spacing: Theme.gapSmall
        PushButton {
            width: (parent.width - parent.spacing) / 2
            text: root.faults.held < 0 ? qsTr("Hold (some)") : root.faults.held > 0 ? qsTr("Release") : qsTr("Hold")
            hint: qsTr("Hold each message at the sender until you release it")
            onClicked: root.faults.setHeld(root.faults.held <= 0)
        }
        PushButton {
            width: (parent.width - parent.spacing) / 2
            text: root.faults.cut < 0 ? qsTr("Cut (some)") : root.faults.cut > 0 ? qsTr("Reconnect") : qsTr("Cut")
            hint: qsTr("No messages are delivered")
            danger: root.faults.cut <= 0
            onClicked: root.faults.setCut(root.faults.cut <= 0)
        }
    }
    ControlGroup {
        inner: true
        title: qsTr("Jitter and duplicates")
        summary: root.faults.jitterMs !== 0 || root.faults.repeatPercent !== 0 ? qsTr("on") : ""
        unfolded: false

        ValueSlider {
            width: parent.width
            name: qsTr("Jitter")
            enabled: root.faults.delayMs >= 0  // a delay and its jitter are set together
            from: 0; to: 1000; stepSize: 50
            value: Math.max(0, root.faults.jitterMs)
            valueText: root.told(root.faults.jitterMs, position, pressed, qsTr("up to %1 ms"))
            onChosen: value => root.faults.setDelay(Math.max(0, root.faults.delayMs), Math.round(value))
        }
        ValueSlider {
            width: parent.width
            name: qsTr("Duplicates")
            from: 0; to: 100; stepSize: 5
            value: Math.max(0, root.faults.repeatPercent)
            valueText: root.told(root.faults.repeatPercent, position, pressed, qsTr("%1%"))
            onChosen: value => root.faults.setRepeat(Math.round(value))
        }
    }
}
