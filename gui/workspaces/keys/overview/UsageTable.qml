// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// UsageTable lists prefixes or keys. Its columns are the name, a bar, the latest and old sizes,
// their sum, and the writes.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property StoreOverview overview
    required property Rows rows
    required property string title
    required property list<int> shown  // the columns after the name

    signal opened(row: usageRow)

    TableHead {
        id: head
        width: root.width
        columns: Array.from([
            {title: root.title},
            {title: "", width: root.width / Theme.bodySize * 4.5, from: 600},
            {title: qsTr("Latest"), width: 70, right: true},
            {title: qsTr("Old"), width: 70, right: true},
            {title: qsTr("Size"), width: 70, right: true},
            {title: qsTr("Writes"), width: 72, right: true}
        ], (column, i) => i === 0 || Array.from(root.shown).includes(i) ? column : {title: "", from: Infinity})
    }
    Repeater {
        model: root.rows
        SelectableRow {
            id: line
            required property usageRow row
            readonly property bool isData: true
            readonly property list<string> cells: [row.name, "", root.overview.size(row.bar.newest),
                root.overview.size(row.bar.old), row.size, row.writes]

            width: root.width
            height: Math.round(2 * Theme.smallSize)
            enabled: String(row.path).length > 0
            selected: activeFocus
            activeFocusOnTab: true
            Accessible.name: row.name
            Keys.onReturnPressed: root.opened(row)
            onClicked: root.opened(row)

            Repeater {
                model: head.places.length
                TableCell {
                    required property int index
                    at: head.places[index]
                    height: line.height
                    text: line.cells[index]
                    isData: true
                    fixed: true
                    quiet: !line.enabled
                    elide: Text.ElideMiddle
                    font.pixelSize: Theme.smallSize
                }
            }
            FillBar {
                x: head.places[1].x
                anchors.verticalCenter: parent.verticalCenter
                width: head.places[1].width
                height: 12 * Theme.u
                framed: false
                bar: line.row.bar
                bytes: root.overview.largestChild
            }
        }
    }
}
