// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordRow is one record in the list.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

SelectableRow {
    id: root

    required property walRecordRow row
    required property RecordColumns columns

    Accessible.name: qsTr("Record %1: %2").arg(row.number).arg(row.line)
    Accessible.description: row.user.length > 0 ? qsTr("etcd user %1").arg(row.user) : ""

    SmallText {
        width: root.columns.offset
        height: root.height
        visible: width > 0
        text: root.row.number
        isData: true
        fixed: true
        quiet: true
        horizontalAlignment: Text.AlignRight
    }
    SmallText {
        x: root.columns.offset
        width: root.columns.term - x - 2 * root.columns.letter
        height: root.height
        visible: !root.columns.compact
        text: root.row.offset
        isData: true
        fixed: true
        quiet: true
        horizontalAlignment: Text.AlignRight
    }
    Rectangle {
        id: dot
        x: root.columns.term
        y: (root.height - height) / 2
        width: 9 * Theme.u
        height: width
        radius: width / 2
        visible: root.row.term > 0
        color: Theme.termFill(root.row.term)
        border.color: Theme.termEdge(root.row.term)
    }
    SmallText {
        x: dot.x + 15 * Theme.u
        width: root.columns.index - x + root.columns.letter
        height: root.height
        visible: dot.visible
        text: root.row.term
        isData: true
        fixed: true
    }
    SmallText {
        x: root.columns.index
        width: root.columns.type - x - 1.9 * root.columns.letter
        height: root.height
        text: root.row.entry
        isData: true
        fixed: true
        horizontalAlignment: Text.AlignRight
    }
    SmallText {
        id: type
        x: root.columns.narrow && !root.row.entry ? root.columns.index + root.columns.letter : root.columns.type
        height: root.height
        text: root.row.type
        isData: true
        quiet: root.row.entry.length === 0 || root.row.overwritten
    }
    SpanLine {
        x: Math.max(root.columns.narrow ? 0 : root.columns.summary, type.x + type.width + Theme.gapSmall)
        width: (root.row.user.length > 0 ? root.columns.user
                : root.row.result.length > 0 ? root.columns.result : root.columns.crc) - x - Theme.gap
        height: root.height
        spans: root.row.summary
        struckOut: root.row.overwritten
    }
    SmallText {
        id: user
        x: root.columns.user
        width: Math.max(0, root.columns.result - x - root.columns.letter)
        height: root.height
        text: root.row.user
        isData: true

        TextMetrics {
            font: user.font
            text: user.text
            onAdvanceWidthChanged: root.columns.widestUser = Math.max(root.columns.widestUser, advanceWidth)
        }
        HoverHandler { id: userHover }
        Hint {
            text: qsTr("etcd user %1").arg(root.row.user)
            shown: userHover.hovered && root.row.user.length > 0
        }
    }
    SpanLine {
        x: root.columns.result
        width: root.columns.crc - x + root.columns.letter
        height: root.height
        visible: root.columns.hasResults
        spans: root.row.result
        onImplicitWidthChanged: root.columns.widestResult = Math.max(root.columns.widestResult, implicitWidth)

        HoverHandler { id: hover }
        Hint {
            text: root.row.resultHint
            shown: hover.hovered && text.length > 0
        }
    }
    SmallText {
        x: root.width - width - Theme.gap
        height: root.height
        text: root.row.crcOk ? "✓" : "✗"
        isData: true
        color: root.row.crcOk ? Theme.color.accent : Theme.color.danger
    }
    Rectangle {
        anchors.fill: parent
        visible: !root.row.crcOk
        radius: root.radius
        color: Qt.alpha(Theme.color.danger, 0.16)
    }
}
