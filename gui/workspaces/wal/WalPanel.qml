// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The WAL panel: the write-ahead log of the selected member: its segments, its records, and the bytes
// of the chosen one.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Wal
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    property string asked  // unused
    property bool damaging: false  // a record is being read for that
    readonly property bool narrow: width < 32 * Theme.bodySize
    readonly property bool detailed: wal.chosen >= 0 && content.any
    readonly property bool replays: true  // the panel explains why a recording has no WAL
    readonly property string cluster: session.clusterName

    signal openRequested()

    onClusterChanged: records.filter = ""

    WalModel { id: wal; session: root.session; active: root.visible }
    DiskMoment { id: disk; log: wal }
    RecordList { id: records; objectName: "recordList"; log: wal; hideHardStates: false }
    RecordBytes { id: content; log: wal }
    Connections {
        target: content
        function onRecordChanged() {
            if (!root.damaging || !content.any)
                return
            root.damaging = false
            read.ask()
        }
    }
    Later { id: read; onDue: record.holdByte() }

    PanelHead {
        id: title
        width: parent.width - (root.narrow ? 0 : acts.width + Theme.gap)
        height: Theme.controlHeight
        title: wal.member.length > 0 ? wal.member : qsTr("Write-ahead log")
        isData: wal.member.length > 0
        readonly property string place: wal.directory.split("/").slice(-3).join("/")
        note: disk.ended && place.length > 0 ? qsTr("stopped, %1").arg(place) : place
        noteIsData: !disk.ended
    }
    Row {
        id: acts
        anchors { right: parent.right; top: root.narrow ? title.bottom : parent.top }
        spacing: Theme.gap
        PushButton {
            text: qsTr("Open folder…")
            hint: qsTr("Read any Raftarium or etcd WAL, even without a cluster")
            onClicked: root.openRequested()
        }
        PushButton {
            visible: wal.total > 0
            text: qsTr("Damage a copy…")
            hint: qsTr("Flip a bit in a copy of these files and start a node from that copy")
            onClicked: {
                root.damaging = !root.detailed
                if (root.damaging)
                    wal.chooseEntry()
                else
                    record.holdByte()
            }
        }
    }
    EmptyState {
        anchors.centerIn: parent
        visible: !wal.any || (wal.total === 0 && !wal.reading)
        title: wal.any ? qsTr("No segments") : wal.member.length === 0 ? qsTr("No node is selected") : qsTr("No files here")
        text: wal.any ? wal.error : wal.member.length === 0 ? qsTr("Click a node to view its write-ahead log, or open a WAL folder.")
            : root.session.phase === Session.Replay ? qsTr("Recordings do not include WAL files. Open the cluster or a WAL folder to view them.")
                                                    : qsTr("This node has been removed, or its files are not on this machine. To view a different WAL, open its folder.")
    }
    LoadingRows {
        anchors { left: parent.left; right: parent.right; top: acts.bottom; topMargin: Theme.gapLarge }
        visible: wal.any && wal.total === 0 && wal.reading
    }

    Item {
        id: body
        anchors { left: parent.left; right: parent.right; top: acts.bottom; topMargin: Theme.gap; bottom: parent.bottom }
        visible: wal.total > 0

        Column {
            id: overview
            width: parent.width
            spacing: Theme.gapSmall
            WalSegments {
                width: parent.width
                log: wal
                moment: disk
                segment: records.segment
                onPicked: (segment, offset) => records.reveal(records.rowsBefore(wal.recordsBefore(segment, offset)))
            }
            Repeater {
                model: wal.problems
                TextLabel {
                    id: problem
                    required property walProblemRow modelData
                    width: overview.width
                    text: modelData.text
                    color: modelData.torn ? Theme.color.warning : Theme.color.danger
                    wrapMode: Text.Wrap
                    maximumLineCount: 3
                    font.pixelSize: Theme.smallSize
                    TapHandler { enabled: problem.modelData.record >= 0; onTapped: wal.choose(problem.modelData.record) }
                }
            }
        }
        RecordPane {
            id: table
            anchors { left: parent.left; right: parent.right; top: overview.bottom; topMargin: Theme.gapSmall }
            readonly property real room: body.height - y
            readonly property real least: Math.max(rowsTop + footerHeight + 5.2 * rowHeight, 0.25 * room)
            height: root.detailed ? Math.max(least, room - record.implicitHeight - Theme.gap) : room
            log: wal
            list: records
            status: WalStatus { log: wal }
            moment: disk
            compact: width < 520 * Theme.u
            framed: false
            rowHeight: Math.round(22 * Theme.u)
            onCopyRequested: Clip.copy(content.text)
            Keys.onEscapePressed: event => {
                event.accepted = wal.chosen >= 0
                wal.choose(-1)
            }
        }
        ScrollPane {
            id: detail
            anchors { left: parent.left; right: parent.right; top: table.bottom; topMargin: Theme.gap; bottom: parent.bottom }
            visible: root.detailed
            contentHeight: record.implicitHeight
            function showTold() { contentY = Math.max(contentY, record.toldBottom - height) }

            RecordDetail {
                id: record
                width: detail.innerWidth
                list: records
                log: wal
                moment: disk
                bytes: content
                onToldBottomChanged: told.ask()
            }
            Later { id: told; onDue: detail.showTold() }
        }
    }
}
