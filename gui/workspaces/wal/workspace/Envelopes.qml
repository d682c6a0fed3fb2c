// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Envelopes draws a record as nested boxes, in the colors of their bytes. Collapsed, they share one line.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    required property RecordTree tree
    required property RecordDetails details
    required property real room  // the height that it may take
    readonly property int count: details.envelopes.count
    readonly property real minLine: Math.round(1.45 * Theme.smallSize)
    readonly property bool collapsed: (count + 1) * (minLine + 3 * Theme.u) > room
    readonly property real share: collapsed ? 0 : Math.min(room / (count + 1), 2.8 * Theme.smallSize)
    readonly property real line: Math.max(minLine, Math.floor(0.8 * share))
    readonly property real inset: Math.max(Math.round(3 * Theme.u), Math.floor(share - line))
    readonly property real fullHeight: (count + 1) * line + count * inset
    readonly property real collapsedHeight: line + 2 * (count - 1) * inset * 0.7

    height: count === 0 ? 0 : collapsed ? collapsedHeight : fullHeight
    Accessible.role: Accessible.Graphic
    Accessible.name: qsTr("The record’s nested envelopes")

    Repeater {
        model: root.details.envelopes

        Rectangle {
            id: box
            required property int index
            required property walEnvelope row
            readonly property real step: Math.min(4.6 * Theme.smallSize, 0.19 * root.width)

            x: index * (root.collapsed ? step : 10 * Theme.u)
            y: index * (root.collapsed ? 0.7 * root.inset : root.line)
            width: root.width - x - index * (root.collapsed ? root.inset : 8 * Theme.u)
            height: root.height - y - index * root.inset * (root.collapsed ? 0.7 : 1)
            radius: Theme.radiusSmall
            color: row.hovered ? Qt.tint(Theme.color.panel, Qt.alpha(row.color, 0.16)) : Theme.color.panel
            border.color: row.color
            border.width: row.hovered ? 2.5 : 1.5

            SmallText {
                id: name
                x: Theme.gap
                width: Math.min(implicitWidth,
                                (root.collapsed && box.index + 1 < root.count ? box.step : box.width) - x)
                height: root.collapsed ? box.height : root.line
                text: box.row.name
                isData: true
                color: box.row.color
                font.weight: Font.DemiBold
            }
            SmallText {
                x: name.x + name.width + Theme.gap
                width: box.width - x - Theme.gapSmall
                height: name.height
                visible: !root.collapsed
                text: box.row.purpose
                quiet: true
            }
            SmallText {
                x: name.x
                y: root.line
                width: box.width - 2 * x
                height: root.line
                visible: !root.collapsed && box.index + 1 === root.count
                text: root.details.content
                isData: true
                fixed: true
            }
            MouseArea {
                anchors.fill: parent
                hoverEnabled: true
                onPositionChanged: root.tree.hovered = box.row.node
                onExited: if (root.tree.hovered === box.row.node) root.tree.hovered = -1
                onPressed: root.tree.select(box.row.node)
            }
        }
    }
}
