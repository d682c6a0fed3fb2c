// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The WAL workspace shows one member's write-ahead log: a map, the records, and the fields and bytes of one record.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Wal
import Raftarium.Widgets

FocusScope {
    id: root

    required property Session session
    property bool bytesShown: true
    readonly property var hints: [
        { keys: "Ctrl+F", text: qsTr("Filter") },
        { keys: "Ctrl+G", text: qsTr("Go to index") }
    ]
    readonly property bool busy: (wal.reading && !wal.canceled) || records.searching || wal.chosen !== fields.number
        || recordEffect.busy
    readonly property bool showsSelection: wal.chosen >= 0  // another node's WAL may lack the selected entry
    readonly property real explanationWidth: panes.visible ? fieldPane.width : 0
    readonly property bool compact: width < 1300 * Theme.u
    readonly property real rowHeight: Math.round(22 * Theme.u)

    readonly property CommandGroup commandGroup: group
    signal openRequested()

    function focusNextPane() {
        if (recordPane.activeFocus)
            fieldPane.focusContent()
        else if (fieldPane.activeFocus && bytesShown)
            bytePane.focusContent()
        else
            recordPane.focusContent()
    }

    // The panes are never left empty while there is a record to show.
    function showDefaults() {
        if (!visible)
            return
        const roster = session.roster
        if (session.phase === Session.Live && roster.selected.length === 0 && roster.names.length > 0)
            roster.select(session.summary.leaderName || roster.names[0])
        if (session.phase === Session.Offline && session.offline.path.length === 0 && session.offline.postMortem)
            session.offline.select(session.offline.paths[0])
        if (wal.chosen < 0 && wal.total > 0 && session.links.index === 0 && !(wal.live && wal.reading))
            wal.preview(wal.live ? walStatus.lastEntry : 0)
    }

    objectName: "walWorkspace"
    onVisibleChanged: defaults.ask()
    Component.onCompleted: defaults.ask()

    WalModel {
        id: wal
        active: root.visible
        keepsSelection: true
        replays: true
        session: root.session
        onStateChanged: defaults.ask()
    }
    WalStatus {
        id: walStatus
        log: wal
        brief: root.compact
    }
    RecordList {
        id: records
        log: wal
    }
    RecordBytes {
        id: recordBytes
        log: wal
    }
    RecordTree {
        id: fields
        bytes: recordBytes
    }
    RecordDetails {
        id: recordDetails
        tree: fields
        list: records
    }
    RecordEffect {
        id: recordEffect
        readonly property string language: Qt.uiLanguage

        log: wal
        onLanguageChanged: retranslate()
    }
    WalComparison {
        id: walComparison
        log: wal
    }
    Later {
        id: defaults
        onDue: root.showDefaults()
    }
    Connections {
        target: root.session.roster
        function onChanged() { defaults.ask() }
    }
    CommandGroup {
        id: group
        title: qsTr("WAL")
        when: root.visible && panes.visible

        Command {
            name: "filterRecords"
            title: qsTr("Filter records")
            keys: ["Ctrl+F"]
            needsKeyboard: true
            onTriggered: recordPane.focusFilter()
        }
        Command {
            name: "goToIndex"
            title: qsTr("Go to an index…")
            keys: ["Ctrl+G"]
            onTriggered: recordPane.askForIndex()
        }
    }

    WalHeader {
        id: header
        width: parent.width
        session: root.session
        log: wal
        status: walStatus
        list: records
        onOpenRequested: root.openRequested()
        onDamageRequested: fieldPane.startDamage()
    }
    WalPlaceholder {
        anchors.fill: panes
        visible: !panes.visible
        session: root.session
        log: wal
        onOpenRequested: root.openRequested()
    }
    T.SplitView {
        id: panes
        anchors.fill: parent
        anchors.topMargin: header.height + Theme.gap
        visible: wal.total > 0
        focus: true
        handle: SplitHandle {
            upright: true
            implicitWidth: Theme.gap
        }

        T.SplitView {
            id: stack
            T.SplitView.fillWidth: true
            T.SplitView.minimumWidth: 560 * Theme.u
            orientation: Qt.Vertical
            focus: true
            handle: SplitHandle { implicitHeight: Theme.gap }

            RecordPane {
                id: recordPane
                readonly property real tenRows: rowsTop + 10 * root.rowHeight + Theme.gapSmall + bottomReserve
                readonly property real limit: stack.height - 200 * Theme.u

                T.SplitView.preferredHeight: Math.min(Math.max(tenRows, 0.48 * stack.height), limit)
                T.SplitView.minimumHeight: rowsTop + 3 * root.rowHeight + bottomReserve
                focus: true
                log: wal
                moment: DiskMoment { log: wal }
                list: records
                status: walStatus
                compact: root.compact
                rowHeight: root.rowHeight
                bottomReserve: comparisonLine.visible ? comparisonLine.height + Theme.gapSmall : 0
                onCopyRequested: Clip.copy(fields.text(RecordTree.Summary))

                Rectangle {
                    y: comparisonLine.y - 2
                    width: recordPane.width
                    height: 1
                    visible: comparisonLine.visible
                    color: Theme.color.line
                }
                ComparisonLine {
                    id: comparisonLine
                    x: 12 * Theme.u
                    y: recordPane.height - height - 2
                    width: recordPane.width - 2 * x
                    comparison: walComparison
                    names: header.memberNames
                    current: header.currentMember
                    past: wal.live && root.session.player.past
                    onNodeChosen: index => header.showMember(index)
                }
            }
            BytePane {
                id: bytePane
                visible: root.bytesShown
                T.SplitView.fillHeight: true
                T.SplitView.minimumHeight: 150 * Theme.u
                tree: fields
                details: recordDetails
                compact: root.compact
                onRecordRequested: record => wal.choose(record)
            }
        }
        FieldPane {
            id: fieldPane
            T.SplitView.preferredWidth: Math.round((header.narrow ? 0.29 : 0.337) * panes.width)
            T.SplitView.minimumWidth: 240 * Theme.u
            tree: fields
            details: recordDetails
            effect: recordEffect
            compact: root.compact
            rowHeight: root.rowHeight
        }
    }
}
