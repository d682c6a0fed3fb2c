// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The heads of a table, and the places of its columns. A row takes its places from here, so that both agree:
//
//     TableHead {
//         id: head
//         columns: [{title: qsTr("Offset"), width: 64, right: true, from: 420}, {title: qsTr("What it says")}]
//     }
//     delegate: Item { TableCell { at: head.places[0]; text: … }  TableCell { at: head.places[1]; text: … } }
//
// width: in scaled pixels at the size of Night; the column without one takes what is left, else the last at the left.
// right: its texts stand at the right, as numbers do. from: the width of the table, in the same pixels, under which the
// column is left out.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property var columns
    property real spacing: Theme.gap
    property real inset: Theme.gapSmall  // at both sides of a row
    // Of each column: x, width (0: it is left out), right.
    readonly property var places: {
        const unit = Theme.bodySize / 15
        const shown = columns.map(column => column.from === undefined || width >= column.from * unit)
        const fixed = columns.reduce((sum, column, i) => sum + (shown[i] ? (column.width ?? 0) * unit + spacing : 0), 0)
        const left = Math.max(0, width - 2 * inset + spacing - fixed)
        const whole = columns.findIndex((column, i) => shown[i] && column.width === undefined)
        const wider = whole >= 0 ? whole : columns.reduce((last, column, i) => shown[i] && !column.right ? i : last, 0)
        let x = inset
        return columns.map((column, i) => {
            const wide = shown[i] ? (column.width ?? 0) * unit + (i === wider ? left : 0) : 0
            const place = {x: x, width: wide, right: column.right === true}
            if (shown[i])
                x += wide + spacing
            return place
        })
    }

    signal sortRequested(column: int)  // for a column with `sortable`

    implicitHeight: 1.9 * Theme.smallSize

    Repeater {
        model: root.columns.length  // so that a title that changes does not make all of them anew
        TableCell {
            id: cell
            required property int index
            at: root.places[index] ?? {x: 0, width: 0, right: false}
            height: root.height
            text: (root.columns[index] ?? {title: ""}).title
            quiet: true
            font.pixelSize: Theme.smallSize
            Accessible.role: Accessible.ColumnHeader
            Accessible.name: text
            activeFocusOnTab: sortArea.visible || activeFocus
            font.underline: activeFocus || sortArea.containsMouse
            Keys.onSpacePressed: root.sortRequested(index)
            MouseArea {
                id: sortArea
                anchors.fill: parent
                visible: root.columns[cell.index]?.sortable ?? false
                hoverEnabled: true
                cursorShape: Qt.PointingHandCursor
                onClicked: root.sortRequested(cell.index)
            }
        }
    }
    Rectangle {
        anchors.bottom: parent.bottom
        width: parent.width
        height: 1
        color: Theme.color.line
    }
}
