// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A leader's view of the others: how it sends to each, and how much of its log each has.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Glyphs
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property NodeView view
    TableHead {
        id: head
        width: parent.width
        columns: [{title: qsTr("Peer"), width: 40}, {title: qsTr("Progress"), width: 92}, {title: qsTr("of %1").arg((root.view.logSteps[0] ?? {}).value ?? ""), from: 395},
                  {title: qsTr("Match"), width: 50, right: true}, {title: qsTr("Next"), width: 50, right: true, from: 360}, {title: qsTr("In flight"), width: 80, right: true, from: 305}]
    }
    Repeater {
        model: root.view.progress.length
        Item {
            id: peer
            required property int index
            readonly property var shown: root.view.progress[index] ?? {}
            readonly property color ink: shown.sound ? Theme.color.accent : Theme.color.warning
            width: root.width
            height: Theme.bodySize * 1.9
            Accessible.role: Accessible.Row
            Accessible.name: qsTr("%1: %2, match %3, next %4").arg(shown.name ?? "").arg(shown.word ?? "").arg(shown.match ?? 0).arg(shown.next ?? 0)

            TableCell { at: head.places[0]; text: peer.shown.name ?? ""; isData: true; font.weight: Font.DemiBold }
            LegendSign {
                id: sign
                anchors.verticalCenter: parent.verticalCenter
                x: head.places[1].x
                width: Theme.bodySize * 1.2
                height: width
                kind: peer.shown.state === "replicate" ? "append" : peer.shown.state === "snapshot" ? "snapshot" : "heartbeat"
            }
            TextLabel {
                anchors.verticalCenter: parent.verticalCenter
                x: sign.x + sign.width + Theme.gapSmall
                width: head.places[1].x + head.places[1].width - x
                text: peer.shown.word ?? ""
                color: peer.ink
            }
            Rectangle {
                anchors.verticalCenter: parent.verticalCenter
                visible: head.places[2].width > 0
                x: head.places[2].x
                width: head.places[2].width
                height: 7 * Theme.u
                radius: height / 2
                color: Theme.color.track
                Rectangle {
                    width: parent.width * (peer.shown.share ?? 0)
                    height: parent.height
                    radius: parent.radius
                    color: peer.ink
                }
            }
            TableCell { at: head.places[3]; text: peer.shown.match ?? ""; isData: true; fixed: true }
            TableCell { at: head.places[4]; text: peer.shown.next ?? ""; isData: true; fixed: true }
            TableCell { at: head.places[5]; text: peer.shown.flight ?? ""; isData: peer.shown.flightIsData ?? true; fixed: isData }
            Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line }
        }
    }
    TextLabel {
        width: parent.width
        topPadding: Theme.gapSmall
        visible: text.length > 0
        text: root.view.process === NodeProcess.Paused
              ? qsTr("%1 is frozen, so it cannot send or receive messages.").arg(root.view.name)
              : root.view.process === NodeProcess.Running ? root.view.progressNote : ""
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
}
