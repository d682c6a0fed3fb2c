// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordPane is the list of records with its filter.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

FocusScope {
    id: root

    required property WalModel log
    required property RecordList list
    required property WalStatus status
    required property bool compact
    required property real rowHeight
    readonly property real rowsTop: 67 * Theme.u

    signal copyRequested()

    function focusContent() { scroller.forceActiveFocus() }
    function focusFilter() { bar.focusFilter() }
    function askForIndex() { bar.askForIndex() }

    Card { anchors.fill: parent }
    RecordColumns {
        id: layout
        width: rows.width
        compact: root.compact
        numberDigits: String(root.log.total).length
        offsetDigits: root.status.offsetDigits
        indexDigits: root.status.indexDigits
    }
    FilterBar {
        id: bar
        x: 12 * Theme.u
        y: 9 * Theme.u
        width: root.width - 2 * x
        list: root.list
        status: root.status
        onFinished: root.focusContent()
    }
    Item {
        id: heading
        x: rows.x
        y: root.rowsTop - height - 1
        width: rows.width
        height: 22 * Theme.u

        Repeater {
            model: root.list.error.length > 0 ? [] : [
                { text: "#", right: layout.offset },
                { text: root.compact ? "" : qsTr("Offset"), right: layout.term - 2 * layout.letter },
                { text: qsTr("Term"), left: layout.term },
                { text: qsTr("Index"), right: layout.type - 2 * layout.letter },
                { text: qsTr("Type"), left: layout.type },
                { text: qsTr("Summary"), left: layout.summary },
                { text: qsTr("Result"), left: layout.result },
                { text: qsTr("CRC"), right: layout.width - Theme.gap }
            ]

            WalText {
                required property var modelData
                x: modelData.left ?? modelData.right - width
                height: heading.height
                text: modelData.text
                quiet: true
            }
        }
        WalText {
            id: error
            x: Theme.gap
            width: heading.width - x
            height: heading.height
            visible: text.length > 0
            text: root.list.error.charAt(0).toUpperCase() + root.list.error.slice(1)
            color: Theme.color.danger
            Accessible.role: Accessible.AlertMessage
            Accessible.name: text

            HoverHandler { id: errorHover }
            Hint {
                text: error.text
                shown: errorHover.hovered && error.truncated
            }
        }
        Rectangle {
            y: heading.height
            width: heading.width
            height: 1
            color: Theme.color.line
        }
    }
    RowScroller {
        id: scroller
        objectName: "records"
        anchors.fill: parent
        anchors.topMargin: root.rowsTop
        anchors.bottomMargin: 2 * Theme.u
        focus: true
        rows: root.list.window
        rowHeight: root.rowHeight
        Accessible.role: Accessible.List
        Accessible.name: qsTr("WAL records")
        onStepRequested: steps => root.list.step(steps)
        onCopyRequested: root.copyRequested()

        Column {
            id: rows
            x: 6 * Theme.u
            width: scroller.width - x - 10 * Theme.u

            Repeater {
                model: root.list.rows

                RecordRow {
                    width: rows.width
                    height: root.rowHeight
                    columns: layout
                    selected: row.number === root.log.chosen
                    focused: scroller.activeFocus
                    onClicked: {
                        root.focusContent()
                        root.log.choose(row.number)
                    }
                }
            }
        }
        WalText {
            anchors.centerIn: parent
            visible: root.list.window.count === 0
            text: root.list.searching || root.log.reading ? qsTr("No matches so far")
                                                               : qsTr("No record matches the filter")
            quiet: true
        }
    }
}
