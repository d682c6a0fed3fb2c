// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordPane is the list of records with its filter. For a stopped node, or in the past, it marks what was durable.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

FocusScope {
    id: root

    required property WalModel log
    required property RecordList list
    required property WalStatus status
    required property DiskMoment moment
    required property bool compact
    required property real rowHeight
    property bool framed: true
    property real bottomReserve: 0  // kept free below the rows
    readonly property real rowsTop: bar.y + bar.height + 28 * Theme.u
    readonly property real footerHeight: footer.height
    readonly property int durableRows: moment.any && list.window.count > 0
        ? list.rowsBefore(log.recordsBefore(moment.segment, moment.offset)) : -1

    signal copyRequested()

    function focusContent() { scroller.forceActiveFocus() }
    function focusFilter() { bar.focusFilter() }
    function askForIndex() { bar.askForIndex() }

    onDurableRowsChanged: followDisk.ask()

    Later {
        id: followDisk
        onDue: if (root.log.chosen < 0) root.list.reveal(root.moment.any ? root.durableRows : root.list.window.count)
    }
    Card {
        anchors.fill: parent
        visible: root.framed
    }
    RecordColumns {
        id: layout
        width: rows.width
        compact: root.compact
        hasResults: root.log.replays
        numberDigits: String(root.log.total).length
        offsetDigits: root.status.offsetDigits
        indexDigits: root.status.indexDigits
    }
    Connections {
        target: root.log
        function onRestarted() { layout.widestUser = 0 }
    }
    FilterBar {
        id: bar
        x: root.framed ? 12 * Theme.u : 0
        y: root.framed ? 9 * Theme.u : 0
        width: root.width - 2 * x
        list: root.list
        status: root.status
        onFinished: root.focusContent()
    }
    Item {
        id: heading
        x: rows.x
        y: root.rowsTop - height - 1
        z: 1  // a long error covers the first rows
        width: rows.width
        height: 22 * Theme.u

        Repeater {
            model: root.list.error.length > 0 ? [] : [
                { text: layout.offset > 0 ? "#" : "", right: layout.offset },
                { text: root.compact ? "" : qsTr("Offset"), right: layout.term - 2 * layout.letter },
                { text: qsTr("Term"), left: layout.term },
                { text: qsTr("Index"), right: layout.type - 2 * layout.letter },
                { text: layout.narrow ? "" : qsTr("Type"), left: layout.type },
                { text: qsTr("Summary"), left: layout.summary },
                { text: layout.widestUser > 0 ? qsTr("User") : "", left: layout.user },
                { text: layout.hasResults ? qsTr("Result") : "", left: layout.result },
                { text: qsTr("CRC"), right: layout.width - Theme.gap }
            ]

            SmallText {
                required property var modelData
                x: modelData.left ?? modelData.right - width
                height: heading.height
                text: modelData.text
                quiet: true
            }
        }
        SmallText {
            id: error
            x: Theme.gap
            width: heading.width - x
            height: Math.max(heading.height, implicitHeight)
            visible: text.length > 0
            wrapMode: Text.Wrap
            maximumLineCount: 3
            text: root.list.error.charAt(0).toUpperCase() + root.list.error.slice(1)
            color: Theme.color.danger
            Accessible.role: Accessible.AlertMessage
            Accessible.name: text

            Rectangle {
                anchors.fill: parent
                anchors.leftMargin: -error.x
                z: -1
                color: Theme.color.panel
            }
            HoverHandler { id: errorHover }
            Hint {
                text: error.text
                shown: errorHover.hovered && error.truncated
            }
        }
        Rectangle {
            y: error.visible ? error.height : heading.height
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
        anchors.bottomMargin: 2 * Theme.u + footer.height + root.bottomReserve
        focus: true
        rows: root.list.window
        rowHeight: root.rowHeight
        Accessible.role: Accessible.List
        Accessible.name: qsTr("WAL records")
        onStepRequested: steps => root.list.step(steps)
        onCopyRequested: root.copyRequested()

        Column {
            id: rows
            x: root.framed ? 6 * Theme.u : 0
            width: scroller.width - x - 10 * Theme.u

            Repeater {
                model: root.list.rows

                Column {
                    id: line
                    required property int index
                    required property walRecordRow row
                    readonly property int position: root.list.window.first + index

                    DiskLine {
                        width: rows.width
                        visible: line.position === root.durableRows
                        moment: root.moment
                    }
                    RecordRow {
                        width: rows.width
                        height: root.rowHeight
                        opacity: root.moment.any && line.position >= root.durableRows ? 0.55 : 1
                        row: line.row
                        columns: layout
                        selected: row.number === root.log.chosen
                        focused: scroller.activeFocus
                        onClicked: {
                            root.focusContent()
                            root.log.choose(selected && !root.log.keepsSelection ? -1 : row.number)
                        }
                    }
                }
            }
        }
        SmallText {
            anchors.centerIn: parent
            width: parent.width - 2 * Theme.gapLarge
            horizontalAlignment: Text.AlignHCenter
            wrapMode: Text.Wrap
            visible: root.list.window.count === 0 && root.list.error.length === 0
            text: root.list.searching || root.log.reading ? qsTr("No matches so far")
                : qsTr("No record matches the filter") + (root.list.advice ? "\n" + root.list.advice : "")
            quiet: true
        }
    }
    // The line keeps its room here while it is among the rows.
    Column {
        id: footer
        x: rows.x
        y: root.height - height - 2 * Theme.u - root.bottomReserve
        height: visible ? implicitHeight : 0
        visible: root.moment.any

        DiskLine {
            width: rows.width
            opacity: root.durableRows === root.list.window.count ? 1 : 0
            moment: root.moment
        }
        Repeater {
            model: root.moment.memory

            SmallText {
                required property string modelData
                width: rows.width
                height: root.rowHeight
                leftPadding: Theme.gap
                text: modelData
                quiet: true

                HatchArea {
                    anchors.fill: parent
                    z: -1
                    color: Theme.color.line
                }
            }
        }
    }
}
