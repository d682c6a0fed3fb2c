// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How long the member's disk and its store take, in the last minute before the playhead.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Grid {
    id: root

    required property LatencyView latency

    columns: width < 20 * Theme.bodySize ? 1 : 2
    columnSpacing: Theme.gapLarge
    rowSpacing: Theme.gap

    component Half: Column {
        id: half
        required property string title
        required property string hint
        required property string nothing
        required property var plot
        width: (root.width - (root.columns - 1) * root.columnSpacing) / root.columns
        spacing: Theme.gapSmall
        Accessible.role: Accessible.Graphic
        Accessible.name: plot.any ? qsTr("%1: median %2, p99 %3").arg(title).arg(plot.median).arg(plot.high) : nothing

        Item {
            width: parent.width
            height: 1.5 * Theme.bodySize  // the same in every script, so that both plots stand in one line
            TextLabel { id: titleLabel; height: parent.height; text: half.title; font.weight: Font.DemiBold }
            TextLabel {
                anchors { right: parent.right; baseline: titleLabel.baseline }
                visible: half.plot.any ?? false
                text: qsTr("median %1").arg(half.plot.median ?? "")
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            HoverHandler { id: hover }
            Hint { text: half.hint; shown: hover.hovered }
        }
        LatencyPlot {
            width: parent.width
            height: 52 * Theme.u
            plot: half.plot
        }
        Item {
            width: parent.width
            height: Math.max(1.5 * Theme.smallSize, spanLabel.implicitHeight)
            TextLabel {
                id: spanLabel
                width: half.plot.any ? implicitWidth : parent.width
                wrapMode: Text.Wrap
                text: half.plot.any ? root.latency.spanText : half.nothing
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            TextLabel {
                anchors.right: parent.right
                visible: half.plot.any ?? false
                text: qsTr("p99 %1").arg(half.plot.high ?? "")
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
    }

    Half {
        title: qsTr("fsync")
        hint: qsTr("Time taken to fsync the WAL")
        nothing: qsTr("No writes seen in the last minute.")
        plot: root.latency.syncs
    }
    Half {
        title: qsTr("apply")
        hint: qsTr("Time from when an entry is committed until it is applied to the store")
        nothing: qsTr("No applied entries seen in the last minute.")
        plot: root.latency.applies
    }
}
