// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The records of a log, a row each. Runs that say little are one row, which opens.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme
import Raftarium.Wal
import Raftarium.Widgets

Item {
    id: root

    required property WalModel log
    required property DiskMoment moment
    readonly property real rowHeight: 1.8 * Theme.bodySize
    // The first row that was not on the disk at that instant. The count of rows changes when some are folded.
    readonly property int diskRow: moment.any && list.count >= 0 && log.total >= 0 ? log.rowBehind(moment.segment, moment.offset) : -1
    readonly property int digits: String(log.total).length  // of the highest record, and no less than an index has
    readonly property real segment: log.segmentOf(log.chosen >= 0 ? log.chosenRow() : list.indexAt(1, list.contentY + list.height / 2))

    onDiskRowChanged: list.stay()

    function wholeRows(height: real): real {
        const more = head.height + foot.height
        return more + Math.max(1, Math.floor((height - more) / rowHeight)) * rowHeight
    }
    function showRow(row: int) {
        list.atEnd = false
        list.positionViewAtIndex(row, ListView.Center)
    }

    TableHead {
        id: head
        width: parent.width
        columns: [
            {title: qsTr("#"), width: 8 * Math.max(3, root.digits), right: true},
            {title: qsTr("Offset"), width: 58, right: true, from: 470},
            {title: qsTr("Type"), width: 62, from: 400},
            {title: qsTr("Term"), width: 38},
            {title: qsTr("Index"), width: 9.3 * Math.max(4, root.digits), right: true},
            {title: qsTr("Summary")},
            {title: qsTr("CRC"), width: 30, right: true, from: 420}
        ]
    }
    LoadingRows {
        anchors { left: parent.left; right: parent.right; top: head.bottom }
        visible: root.log.reading && !list.whole
    }
    ListView {
        id: list
        objectName: "records"
        anchors { left: parent.left; right: parent.right; bottom: foot.top }
        // A row costs about a millisecond, so the first ones are made a few at a time, and shown together. Not before
        // the log has been read: its end would run away from them.
        property int made: 0
        readonly property real room: foot.y - head.height
        readonly property bool whole: made * root.rowHeight >= room
        height: Math.min(room, made * root.rowHeight)
        opacity: whole ? 1 : 0
        Timer {
            interval: 16
            repeat: true
            running: !list.whole && list.count > 0 && !root.log.reading
            onTriggered: {
                list.made += 5
                if (list.whole)
                    list.made = 10000  // also when there is more room later
            }
        }
        clip: true
        cacheBuffer: 0  // rows out of sight are not made
        reuseItems: true
        model: root.log
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: C.ScrollBar {}
        activeFocusOnTab: true
        Accessible.role: Accessible.List
        Accessible.name: qsTr("Records")

        // Stays at the end, as long as nobody scrolled or chose.
        property bool atEnd: true
        onMovementEnded: atEnd = atYEnd
        Later { id: choosing; onDue: list.showChosen() }
        Later { id: ending; onDue: list.showEnd() }
        onHeightChanged: {
            stay()
            if (root.log.chosen >= 0)
                choosing.ask()
        }
        function stay() {
            if (atEnd && root.log.chosen < 0)
                ending.ask()
        }
        // In the past the log ends where the disk ended.
        function showEnd() {
            if (root.diskRow >= 0 && root.diskRow < count)
                positionViewAtIndex(root.diskRow, ListView.Center)
            else
                positionViewAtEnd()
        }
        function showChosen() {
            if (root.log.chosen < 0)
                return
            forceLayout()  // the list may have another height since it was laid out
            positionViewAtIndex(root.log.chosenRow(), ListView.Contain)
        }
        Connections {
            target: root.log
            function onChosenChanged() { choosing.ask() }
            // Their number may stay the same, when as many are folded.
            function onRowsInserted() { list.stay() }
            function onModelReset() { list.made = 0 }
        }
        Keys.onUpPressed: root.log.step(-1)
        Keys.onDownPressed: root.log.step(1)
        Keys.onPressed: event => {
            const page = Math.max(1, Math.floor(height / root.rowHeight) - 1)
            if (event.key === Qt.Key_PageUp) root.log.step(-page)
            else if (event.key === Qt.Key_PageDown) root.log.step(page)
            else if (event.key === Qt.Key_Home) root.log.step(-count)
            else if (event.key === Qt.Key_End) root.log.step(count)
            else if (event.key === Qt.Key_Escape && root.log.chosen >= 0) root.log.choose(-1)
            else return
            event.accepted = true
        }

        delegate: Item {
            id: row
            required property int index
            required property real number
            required property string offset
            required property string kind
            required property real term
            required property string entry
            required property string text
            required property bool crcOk
            required property bool folded
            readonly property bool chosen: !folded && root.log.chosen === number
            readonly property bool behind: root.diskRow >= 0 && index >= root.diskRow

            width: list.width
            height: root.rowHeight + (line.visible ? line.height : 0)
            Accessible.role: Accessible.ListItem
            Accessible.name: folded ? text : qsTr("%1: %2").arg(kind).arg(text)

            DiskLine {
                id: line
                visible: row.index === root.diskRow
                width: parent.width
                text: root.moment.text
                grave: root.moment.ended
            }
            Rectangle {
                id: box
                anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
                height: root.rowHeight
                radius: Theme.radiusSmall
                color: row.chosen ? Theme.color.selection : hover.hovered ? Theme.color.hover : "transparent"
                border.width: row.chosen && list.activeFocus ? 2 : 0
                border.color: Theme.color.accent
                HoverHandler { id: hover }
                TapHandler {
                    onTapped: {
                        list.forceActiveFocus(Qt.MouseFocusReason)
                        if (!row.folded) return root.log.choose(row.chosen ? -1 : row.number)
                        list.atEnd = false
                        root.log.unfold(row.index)
                    }
                }
                HatchArea { anchors.fill: parent; visible: row.behind && root.moment.ended; color: Theme.color.line }

                Item {
                    anchors.fill: parent
                    visible: !row.folded
                    opacity: row.behind ? 0.55 : 1
                    TableCell { at: head.places[0]; text: row.number; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
                    TableCell { at: head.places[1]; text: row.offset; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
                    TableCell { at: head.places[2]; text: row.kind; font.pixelSize: Theme.smallSize }
                    TermDot { x: head.places[3].x; width: head.places[3].width; height: parent.height; term: row.term }
                    TableCell { at: head.places[4]; text: row.entry; isData: true; fixed: true }
                    TableCell { at: head.places[5]; text: row.text; isData: row.entry.length > 0; fixed: isData }
                    TableCell { at: head.places[6]; text: row.crcOk ? "✓" : "✕"; isData: true; color: row.crcOk ? Theme.color.accent : Theme.color.danger }
                }
                TextLabel {
                    visible: row.folded
                    x: head.places[2].x
                    width: show.x - x - Theme.gap
                    height: parent.height
                    text: row.folded ? row.text : ""
                    quiet: true
                    font.pixelSize: Theme.smallSize
                }
                TextLabel {
                    id: show
                    visible: row.folded
                    anchors { right: parent.right; rightMargin: Theme.gapSmall }
                    height: parent.height
                    text: qsTr("Show")
                    color: Theme.color.accent
                    font.pixelSize: Theme.smallSize
                    font.weight: Font.DemiBold
                }
            }
        }
    }
    // What the files do not have stands below them, wherever the table is scrolled to.
    Column {
        id: foot
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
        DiskLine {
            width: parent.width
            visible: root.diskRow >= 0 && root.diskRow === list.count
            text: root.moment.text
            grave: root.moment.ended
        }
        Repeater {
            model: root.moment.memory
            Item {
                id: lost
                required property string modelData
                width: foot.width
                height: root.rowHeight
                HatchArea { anchors.fill: parent; color: Theme.color.line }
                TextLabel { x: head.places[2].x; width: parent.width - x; height: parent.height; text: lost.modelData; quiet: true }
            }
        }
    }
}
