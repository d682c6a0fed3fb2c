// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BytePane shows the bytes and envelopes of the selected record, next to the bits of one byte and the CRC chain.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

FocusScope {
    id: root

    required property RecordTree tree
    required property RecordDetails details
    required property bool compact
    readonly property real margin: 12 * Theme.u

    signal recordRequested(int record)

    function focusContent() { scroller.forceActiveFocus() }
    function moveCursor(bytes) { tree.selectByte(tree.cursor < 0 ? 0 : tree.cursor + bytes) }

    Card { anchors.fill: parent }
    SmallText {
        id: title
        x: root.margin
        y: 5 * Theme.u
        height: 24 * Theme.u
        text: qsTr("Bytes")
        color: scroller.activeFocus ? Theme.color.accent : Theme.color.text
        font.weight: Font.DemiBold
    }
    SmallText {
        id: path
        x: title.x + title.width + Theme.gap
        y: title.y
        width: Math.max(0, Math.min(implicitWidth, range.x - x - field.width - Theme.gap))
        height: title.height
        text: root.details.path
        isData: true
        quiet: true
        elide: Text.ElideLeft
    }
    SmallText {
        id: field
        x: path.x + path.width
        y: title.y
        width: Math.min(implicitWidth, 0.3 * divider.x)
        height: title.height
        text: root.details.field
        isData: true
        color: Theme.color.accent
        font.weight: Font.DemiBold
    }
    SmallText {
        id: range
        x: divider.x - width - root.margin
        y: title.y
        width: Math.min(implicitWidth, 0.5 * divider.x)
        height: title.height
        text: root.details.range
        quiet: true
    }
    RowScroller {
        id: scroller
        y: title.y + title.height + 3 * Theme.u
        width: divider.x
        height: envelopes.y - y - Theme.gapSmall
        focus: true
        rows: hex.lines
        rowHeight: (root.compact ? 17 : 18) * Theme.u
        Accessible.role: Accessible.Table
        Accessible.name: qsTr("Bytes of the record")
        Accessible.description: `${root.details.byteText} ${root.details.explanation}`
        onStepRequested: steps => root.moveCursor(16 * steps)
        onLeftPressed: root.moveCursor(-1)
        onRightPressed: root.moveCursor(1)
        onCopyRequested: Clip.copy(root.tree.text(RecordTree.FieldHex))

        HexView {
            id: hex
            objectName: "walBytes"
            x: root.margin
            width: scroller.width - x - Theme.gap
            height: scroller.height
            tree: root.tree

            MouseArea {
                anchors.fill: parent
                hoverEnabled: true
                onPositionChanged: mouse => root.details.pointed = hex.byteAt(mouse.x, mouse.y)
                onExited: root.details.pointed = -1
                onPressed: mouse => {
                    root.focusContent()
                    const at = hex.byteAt(mouse.x, mouse.y)
                    if (at >= 0)
                        root.tree.selectByte(at)
                }
            }
        }
    }
    Envelopes {
        id: envelopes
        objectName: "envelopes"
        x: root.margin
        y: root.height - height - Theme.gap
        width: divider.x - 2 * x
        room: root.height - scroller.y - 2 * Theme.gap - scroller.count * scroller.rowHeight  // the bytes come first
        tree: root.tree
        details: root.details
    }
    Rectangle {
        id: divider
        x: Math.round(root.width - Math.max(230 * Theme.u, Math.min(0.335 * root.width, 360 * Theme.u)))
        width: 1
        height: root.height
        color: Theme.color.line
    }
    BitView {
        x: divider.x + root.margin
        y: title.y
        width: root.width - x - root.margin
        height: chain.y - y
        details: root.details
    }
    ChainView {
        id: chain
        x: divider.x
        y: Math.min(170 * Theme.u, root.height - height)
        width: root.width - x
        details: root.details
        brief: root.compact || root.height < 270 * Theme.u
        onRecordRequested: record => root.recordRequested(record)
    }
}
