// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RankedList shows a RankedTree in place of the key list.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property RankedTree tree
    readonly property bool ofChanges: tree.order === RankedTree.Changes

    signal picked(row: usageRow)
    signal menuRequested(row: usageRow, at: point)
    signal sortRequested(order: int)  // -1 for key order

    function column(title: string, order: int): var {
        return {title: tree.order === order ? `${title} ↓` : title, width: 66, right: true, sortable: true,
            from: ofChanges ? Infinity : tree.order === order ? 0 : 300}
    }

    TableHead {
        id: head
        width: parent.width
        columns: [
            {title: qsTr("Key"), sortable: !root.ofChanges},
            {title: root.ofChanges ? qsTr("Changed") : qsTr("Count"), width: 72, right: true,
                from: root.ofChanges ? 0 : 380},
            root.column(qsTr("Size"), RankedTree.Size),
            root.column(qsTr("Writes"), RankedTree.Writes)
        ]
        onSortRequested: column => root.sortRequested(Math.max(-1, column - 2))
    }
    ListView {
        id: list
        anchors { fill: parent; topMargin: head.height + 2 }
        clip: true
        focus: true
        cacheBuffer: 0
        model: root.tree.rows
        activeFocusOnTab: true
        highlightMoveDuration: 0
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }
        Accessible.role: Accessible.Tree
        Accessible.name: qsTr("Keys")

        delegate: SelectableRow {
            id: line
            required property int index
            required property usageRow row
            readonly property bool isData: true

            width: list.width
            height: Math.round(Theme.smallSize * 1.4 + 8 * Theme.u)
            selected: ListView.isCurrentItem && list.activeFocus
            hint: name.truncated ? row.name : ""
            Accessible.name: row.name
            Keys.onReturnPressed: clicked()
            Keys.onRightPressed: root.tree.setOpen(row.path, true)
            Keys.onLeftPressed: root.tree.setOpen(row.path, false)
            onClicked: {
                list.currentIndex = index
                list.forceActiveFocus()
                root.tree.setOpen(row.path, !row.open)
                if (row.size.length > 0)
                    root.picked(row)
            }

            MenuGesture { onRequested: at => { if (line.row.size.length > 0) root.menuRequested(line.row, at) } }
            SmallText {
                id: name
                x: Theme.gapSmall + line.row.depth * 12 * Theme.u
                width: head.places[0].width + Math.max(0, head.places[1].width - count.implicitWidth) - x
                height: parent.height
                text: (!line.row.branch ? "  " : line.row.open ? "▾ " : "▸ ") + line.row.name
                isData: true
                fixed: true
                elide: Text.ElideMiddle
            }
            NumberCell { id: count; at: head.places[1]; text: line.row.count; quiet: true }
            NumberCell { at: head.places[2]; text: line.row.size }
            NumberCell { at: head.places[3]; text: line.row.writes; quiet: true }
        }
    }
}
