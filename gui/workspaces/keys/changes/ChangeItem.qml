// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeItem is a row of the Changes list: a key, or the heading of a namespace.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

SelectableRow {
    id: root

    required property changeRow row
    readonly property real lineHeight: Math.round(Theme.smallSize * 1.45)
    readonly property bool isData: true

    signal toggled()

    height: (row.heading ? 1 : 2) * lineHeight + Theme.gap + 2
    hint: name.truncated || summary.truncated || writer.truncated
        ? `${row.name}\n${row.summary}\n${row.writer}`.trim() : ""
    Accessible.name: `${row.name} ${row.summary}`

    Rectangle {
        anchors.fill: parent
        anchors.margins: 2
        visible: root.row.heading
        radius: Theme.radiusSmall
        color: Theme.color.hover
    }
    RowLayout {
        id: first
        x: Theme.gap
        y: Theme.gapSmall + 1
        width: root.width - x - 1.5 * Theme.gap
        height: root.lineHeight
        spacing: Theme.gap

        TickBox {
            enabled: root.row.checkable
            opacity: enabled ? 1 : 0.3
            ticked: root.row.checked
            partly: root.row.partly
            name: root.row.name
            onClicked: root.toggled()
        }
        SmallText {
            visible: !root.row.heading
            text: root.row.sign
            isData: true
            fixed: true
            color: text === "+" ? Theme.color.accent : text === "~" ? Theme.color.text : Theme.color.danger
            font.weight: Font.Bold
        }
        SmallText {
            id: name
            Layout.fillWidth: true
            text: root.row.name
            isData: true
            fixed: !root.row.heading
            elide: Text.ElideMiddle
            font.weight: root.row.heading ? Font.DemiBold : Font.Normal
        }
        SmallText {
            text: root.row.badge
            isData: true
            color: Theme.color.vote
            font.weight: Font.DemiBold
        }
        SmallText {
            Layout.maximumWidth: root.row.heading
                ? Math.max(0, first.width - name.implicitWidth - 6 * Theme.gap) : 0.55 * root.width
            text: root.row.heading ? root.row.summary : root.row.revision
            isData: true
            fixed: !root.row.heading
            quiet: true
        }
    }
    SmallText {
        id: summary
        x: first.x + name.x
        y: first.y + root.lineHeight
        width: Math.min(implicitWidth, first.width - name.x)
        height: root.lineHeight
        visible: !root.row.heading
        text: root.row.summary
        isData: true
        color: root.row.doubtful ? Theme.color.warning : Theme.color.dim
    }
    SmallText {
        id: writer
        anchors { left: summary.right; leftMargin: Theme.gapLarge; right: first.right; top: summary.top }
        height: root.lineHeight
        visible: !root.row.heading && width > 4 * Theme.smallSize
        text: root.row.writer
        isData: true
        quiet: true
        horizontalAlignment: Text.AlignRight
    }
}
