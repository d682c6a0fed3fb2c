// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FieldRow is one field in the tree of a record.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

SelectableRow {
    id: root

    required property walFieldRow row
    required property bool compact
    readonly property real indent: Math.min(11 * Theme.u, 0.45 * width / Math.max(1, row.depth))
    readonly property real valueX: Math.max(0.39 * width, name.x + name.width + Theme.gap)
    property bool pointed: false  // the pointer is on its bytes or its envelope
    readonly property alias hovered: hover.hovered

    signal toggled()
    signal menuRequested(at: point)

    Accessible.role: Accessible.TreeItem
    Accessible.name: row.name
    onDoubleClicked: toggled()

    HoverHandler { id: hover }
    MenuGesture { onRequested: at => root.menuRequested(at) }
    Rectangle {
        anchors.fill: parent
        visible: root.pointed && !root.selected
        radius: root.radius
        color: Theme.color.hover
        border.color: Theme.color.strongLine
    }
    Repeater {
        model: root.selected ? 0 : root.row.depth

        Rectangle {
            required property int index
            x: Math.round(12 * Theme.u + index * root.indent)
            width: 1
            height: root.height
            color: Theme.color.line
        }
    }
    Chevron {
        id: arrow
        x: 5 * Theme.u + root.row.depth * root.indent
        y: (root.height - height) / 2
        visible: root.row.branch
        down: root.row.open

        MouseArea {
            anchors.fill: parent
            anchors.margins: -Theme.gapSmall
            onPressed: root.toggled()
        }
    }
    SmallText {
        id: name
        x: arrow.x + 17 * Theme.u
        width: Math.min(implicitWidth, (root.row.value.length > 0 ? 0.72 : 0.9) * root.width - x)
        height: root.height
        text: root.row.name
        isData: true
        elide: Text.ElideMiddle
        color: root.row.color
        font.weight: root.row.heading ? Font.DemiBold : Font.Normal
    }
    SpanLine {
        x: root.valueX
        width: (root.compact ? root.width : size.x) - x - Theme.gap
        height: root.height
        spans: root.row.value
    }
    Rectangle {
        x: root.valueX
        y: 2 * Theme.u
        width: badge.width
        height: root.height - 2 * y
        visible: root.row.badge.length > 0
        radius: 4 * Theme.u
        color: Theme.color.selection

        SmallText {
            id: badge
            height: parent.height
            leftPadding: Theme.gap
            rightPadding: Theme.gap
            text: root.row.badge
            isData: true
            color: text === "false" ? Theme.color.danger : Theme.color.accent
        }
    }
    SmallText {
        id: size
        x: root.width - width - Theme.gap
        height: root.height
        visible: !root.compact && root.row.bytes > 0
        text: root.row.bytes
        isData: true
        fixed: true
        quiet: true
    }
}
