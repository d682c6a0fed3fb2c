// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The streams of a member's watches: whose they are, and the answers that their clients have not read yet. The own ones
// can be made slow. Below it, how long changes took to reach each.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Column {
    id: root

    required property WatchView view
    property string note  // appears below the rows, where it cannot move a switch away from the pointer
    readonly property real rowsHeight: heading.height + view.streams.count * (rowHeight + spacing)
    readonly property real rowHeight: Theme.bodySize * 1.8
    readonly property real nameWidth: 44 * Theme.u
    readonly property real endWidth: 76 * Theme.u

    spacing: Theme.gapSmall
    visible: view.streams.count > 0

    Item {
        id: heading
        width: parent.width
        height: Theme.smallSize * 1.5
        SectionTitle { text: qsTr("Streams") }
        TextLabel {
            anchors { right: parent.right; rightMargin: root.endWidth }
            visible: root.view.counts
            text: qsTr("unread responses")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            anchors.right: parent.right
            width: root.endWidth - Theme.gap
            visible: root.view.anyOwn
            text: qsTr("slow")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
    Repeater {
        model: root.view.streams
        Item {
            id: stream
            required property watchStreamRow row
            width: root.width
            height: root.rowHeight
            Rectangle {
                anchors.fill: parent
                visible: stream.row.full
                radius: Theme.radiusSmall
                color: Qt.alpha(Theme.color.warning, 0.14)
            }
            TextLabel { width: root.nameWidth; height: parent.height; text: stream.row.name; isData: true; fixed: true; font.weight: Font.DemiBold }
            TextLabel {
                x: root.nameWidth
                width: (root.view.counts ? (parent.width - root.endWidth) * 0.56 : parent.width) - x
                height: parent.height
                text: qsTr("%1 · %n watches", "", stream.row.watches).arg(stream.row.whose)
            }
            Rectangle {
                id: track
                visible: root.view.counts
                x: (parent.width - root.endWidth) * 0.56 + Theme.gap
                anchors.verticalCenter: parent.verticalCenter
                width: parent.width - x - root.endWidth - waiting.width - 2 * Theme.gap
                height: 6 * Theme.u
                radius: height / 2
                color: Theme.color.track
                Rectangle {
                    // How much the network takes is not known: the bar is at its end when the member says so.
                    width: parent.width * (stream.row.full ? 1 : Math.max(0, stream.row.waiting) / (Math.max(0, stream.row.waiting) + 200))
                    height: parent.height
                    radius: parent.radius
                    color: stream.row.full ? Theme.color.warning : Theme.color.accent
                }
            }
            TextLabel {
                id: waiting
                visible: root.view.counts
                anchors { right: parent.right; rightMargin: root.endWidth }
                width: 44 * Theme.u
                height: parent.height
                horizontalAlignment: Text.AlignRight
                text: stream.row.waiting >= 0 ? stream.row.waiting : stream.row.full ? qsTr("full") : "–"
                isData: stream.row.waiting >= 0 || !stream.row.full
                fixed: true
                color: stream.row.full ? Theme.color.warning : Theme.color.text
                font.pixelSize: Theme.smallSize
            }
            Toggle {
                anchors { right: stop.left; verticalCenter: parent.verticalCenter }
                visible: stream.row.watch.length > 0
                width: 40 * Theme.u
                checked: stream.row.slow
                Accessible.name: qsTr("%1 is not reading").arg(stream.row.name)
                onToggled: root.view.own.setSlow(stream.row.watch, checked)
            }
            IconButton {
                id: stop
                anchors { right: parent.right; verticalCenter: parent.verticalCenter }
                visible: stream.row.watch.length > 0
                size: 26 * Theme.u
                text: "✕"
                hint: qsTr("Stop this watch")
                onClicked: root.view.own.stop(stream.row.watch)
            }
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: root.view.verdict
        color: root.view.anyFull ? Theme.color.warning : Theme.color.dim
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: root.note
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }

    Item { width: 1; height: Theme.gapSmall }
    Item {
        width: parent.width
        height: Theme.smallSize * 1.5
        SectionTitle { text: qsTr("Commit-to-client latency") }
        TextLabel { anchors.right: parent.right; text: qsTr("last 60 s, bar = median"); quiet: true; font.pixelSize: Theme.smallSize }
    }
    Item {
        width: parent.width
        height: plot.height + Theme.smallSize * 1.5
        Repeater {
            model: root.view.streams
            TextLabel {
                required property int index
                required property string name
                y: index * plot.rowHeight
                height: plot.rowHeight
                text: name
                isData: true
                fixed: true
                font.pixelSize: Theme.smallSize
            }
        }
        WatchLatencyPlot {
            id: plot
            x: root.nameWidth
            width: parent.width - x - Theme.gapLarge
            height: rowHeight * root.view.streams.count
            view: root.view
            rowHeight: 24 * Theme.u
            Accessible.role: Accessible.Graphic
            Accessible.name: qsTr("Latency from commit to client delivery")
            Accessible.description: root.view.medians
        }
        Repeater {
            id: ticks
            model: plot.ticks
            TextLabel {
                required property var modelData
                required property int index
                visible: index % 2 === 1 || plot.width > 4 * Theme.smallSize * ticks.count
                x: Math.min(plot.x + plot.width * modelData.place - width / 2, root.width - width)
                y: plot.height + 2 * Theme.u
                text: modelData.text
                isData: true
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
    }
    TextLabel {
        width: parent.width
        visible: root.view.untilQueue
        text: qsTr("Circles show how long each event took to be queued. The time the client takes to read the event isn’t measured.")
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
}
