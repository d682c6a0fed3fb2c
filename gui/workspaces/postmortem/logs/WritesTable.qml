// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WritesTable lists the writes that only a WAL contains, and whether clients may have seen them succeed.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property PostMortem postMortem
    required property bool compact
    readonly property real rowHeight: Math.round(Theme.smallSize * (compact ? 1.45 : 1.6))
    readonly property real characterWidth: 0.62 * Theme.smallSize * 15 / Theme.bodySize
    readonly property int indexDigits: Math.max(5, postMortem.longestMember.lastIndex.length)
    property real statusWidth: 6 * Theme.smallSize  // of the longest status shown so far, in pixels

    implicitHeight: head.height + rowHeight * Math.max(1, Math.min(postMortem.writes.count, compact ? 3 : 4))

    TableHead {
        id: head
        width: root.width
        height: Math.round(1.65 * Theme.smallSize)
        inset: Theme.gap
        spacing: 1.5 * Theme.gap
        columns: [
            { title: qsTr("Index"), width: root.characterWidth * root.indexDigits },
            { title: root.postMortem.writesTitle },
            { title: qsTr("Stored on"), width: 110, from: 720 },
            { title: qsTr("Status"), width: Math.min((root.statusWidth + 2) * 15 / Theme.bodySize, 0.4 * root.width) }
        ]
    }
    SmallText {
        x: Theme.gap
        y: head.height
        height: root.rowHeight
        visible: list.count === 0
        quiet: true
        text: qsTr("None. Every write in these logs is also in a database.")
    }
    ListView {
        id: list
        cacheBuffer: 0  // see WatchesPanel
        objectName: "writes"
        y: head.height + 1
        width: root.width
        height: Math.floor((root.height - head.height + 1) / root.rowHeight) * root.rowHeight
        clip: true
        model: root.postMortem.writes
        boundsBehavior: Flickable.StopAtBounds
        keyNavigationEnabled: false
        currentIndex: -1
        activeFocusOnTab: count > 0 || activeFocus
        Accessible.role: Accessible.List
        Accessible.name: root.postMortem.writesTitle

        readonly property int selected: root.postMortem.selectedWrite

        onSelectedChanged: scroll.ask()
        onCountChanged: scroll.ask()
        onHeightChanged: scroll.ask()
        onActiveFocusChanged: if (activeFocus && selected < 0) root.postMortem.selectWrite(count - 1)
        Keys.onUpPressed: root.postMortem.selectWrite(selected < 0 ? count - 1 : selected - 1)
        Keys.onDownPressed: root.postMortem.selectWrite(selected + 1)
        Keys.onReturnPressed: root.postMortem.openMember("wal")
        Keys.onEnterPressed: root.postMortem.openMember("wal")
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }

        delegate: SelectableRow {
            id: line

            required property int index
            required property reportWriteRow row

            width: list.width
            height: root.rowHeight
            selected: index === list.selected
            focused: list.activeFocus
            hint: `${row.summary}\n${row.storedOn}\n${row.status}`
            Accessible.role: Accessible.ListItem
            Accessible.name: qsTr("Entry %1: %2").arg(row.entry).arg(row.status)
            onClicked: {
                root.postMortem.selectWrite(index)
                list.forceActiveFocus()
            }
            onDoubleClicked: root.postMortem.openMember("wal")

            SmallCell {
                at: head.places[0]
                text: line.row.entry
                fixed: true
            }
            SmallCell {
                id: summary
                at: head.places[1]
                width: Math.min(implicitWidth, at.width - size.width)
                text: line.row.summary
                fixed: true
                font.pixelSize: Theme.smallSize - 1
            }
            SmallText {
                id: size
                x: summary.x + summary.width
                height: line.height
                leftPadding: Theme.gap
                text: line.row.size
                quiet: true
                Accessible.ignored: true
            }
            SmallCell {
                at: head.places[2]
                text: line.row.storedOn
            }
            SmallCell {
                at: head.places[3]
                text: line.row.status
                isData: false
                color: line.row.committed ? Theme.color.text : Theme.color.warning
                onImplicitWidthChanged: root.statusWidth = Math.max(root.statusWidth, Math.ceil(implicitWidth))
            }
        }
    }
    // The newest writes are the ones most at risk, so the list starts at its end.
    Later {
        id: scroll
        onDue: list.positionViewAtIndex(list.selected < 0 ? list.count - 1 : list.selected, ListView.Contain)
    }
}
