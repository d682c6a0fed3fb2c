// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Keys panel: the tree of keys, at any revision, and the history of one of them below it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Files
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property bool replays: true  // see Inspector

    // The revision at which all is shown; 0: now. It is that of the playhead until the slider or the flag is drawn.
    property real held: 0
    readonly property bool replay: session.phase === Session.Replay
    readonly property real asOf: held > 0 ? held : replay || session.player.past ? Math.max(1, session.summary.revision) : 0
    readonly property real newest: Math.max(session.summary.newestRevision, tree.shownRevision)
    property real share: height < 620 * Theme.u ? 0.4 : 0.46  // of the height, for the tree
    clip: detail.visible && detail.y + detail.height > height
    onNewestChanged: history.refreshSoon()

    function hold(revision: real) {
        held = revision >= newest ? 0 : revision
    }
    function edit() {
        putRow.edit(history.key, detail.shownValue, history.newest, history.lease)
    }

    // What is chosen belongs to the cluster on the screen.
    readonly property string cluster: session.clusterName
    onClusterChanged: {
        held = 0
        history.clear()
        tree.chooseNone()
        putRow.close()
    }

    KeySource { id: keySource; session: root.session }
    KeyTree {
        id: tree
        source: keySource
        active: root.visible
        typed: search.text
        where: how.where
        revision: root.asOf
    }
    KeyHistory { id: history; source: keySource; active: root.visible; asOf: root.asOf }
    Connections {  // also chosen elsewhere in the window
        target: history
        function onKeyChanged() { tree.reveal(history.key) }
    }
    Connections {
        target: tree
        function onRevealed(row: int) { list.show(row) }
    }
    KeyActs { id: acts; source: keySource }

    Column {
        id: top
        width: parent.width
        spacing: Theme.gap

        Item {
            width: parent.width
            height: Theme.controlHeight
            Field {
                id: search
                anchors { left: parent.left; right: how.left; rightMargin: Theme.gapSmall }
                placeholderText: qsTr("Search…")
                rightPadding: count.visible ? count.width + 2 * Theme.gap : Theme.gap
                Keys.onDownPressed: list.forceActiveFocus()
                Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape && text.length > 0
                Keys.onEscapePressed: clear()
                TextLabel {
                    id: count
                    anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                    visible: search.width > 200 * Theme.u && tree.shownRevision > 0
                    text: tree.searches ? qsTr("%Ln found", "", tree.foundKeys) : qsTr("%Ln keys", "", tree.total)
                    quiet: true
                    font.pixelSize: Theme.smallSize
                }
            }
            SearchScopeButton {
                id: how
                anchors { right: putButton.left; rightMargin: putButton.visible ? Theme.gapSmall : 0 }
            }
            WriteButton {
                id: putButton
                session: root.session
                anchors.right: parent.right
                visible: !root.replay
                width: visible ? implicitWidth : 0
                text: qsTr("New Key…")
                primary: !putRow.visible
                onClicked: {
                    if (putRow.visible && !putRow.editing)
                        putRow.close()
                    else
                        putRow.create()
                }
            }
        }
        PutRow {
            id: putRow
            width: parent.width
            visible: false
            session: root.session
            onWritten: key => history.key = key
            onImportAsked: importDialog.open()
        }
        Row {
            width: parent.width
            spacing: Theme.gap
            visible: tree.searches && tree.toSearch > 0
            TextLabel {
                height: Theme.controlHeight
                text: tree.where === KeyTree.Deleted ? (tree.searching ? qsTr("Searched up to revision %1 of %2").arg(String(tree.searched)).arg(String(tree.toSearch))
                                                       : tree.searched < tree.toSearch ? qsTr("Stopped at revision %1 of %2").arg(String(tree.searched)).arg(String(tree.toSearch))
                                                       : tree.foundKeys > tree.listedRows ? qsTr("Showing the first %1 of %2 deleted keys").arg(tree.listedRows).arg(String(tree.foundKeys))
                                                       : qsTr("Keys deleted since the last compaction"))
                    : tree.searching ? qsTr("Searched %1 of %Ln keys", "", tree.toSearch).arg(String(tree.searched))
                    : tree.searched < tree.toSearch ? qsTr("Stopped after %1 of %Ln keys", "", tree.toSearch).arg(String(tree.searched))
                    : qsTr("Search complete. Results update live.")
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            PushButton { visible: tree.searching; text: qsTr("Cancel"); onClicked: tree.cancelSearch() }
        }
    }

    Dialog {
        id: importDialog
        title: qsTr("Import keys")
        body: qsTr("Choose a file exported from Raftarium, or a file containing the output of etcdctl with “-w json”. If any line is invalid, nothing is imported.")
        yes: qsTr("Import")
        ready: file.text.length > 0
        onAboutToShow: overwrite.checked = false
        onOpened: file.forceActiveFocus()
        onAccepted: {
            acts.importFrom(file.text, overwrite.checked)
            acts.act()
        }
        PathField { id: file; width: parent.width; placeholderText: qsTr("file"); onAccepted: importDialog.accept() }
        OverwriteSwitch {
            id: overwrite
            width: parent.width
        }
    }

    KeyList {
        id: list
        anchors { left: parent.left; right: parent.right; top: top.bottom; topMargin: Theme.gapSmall }
        // Its head and one row stay, however high the form above it grows: what is below gives way.
        height: Math.max(2 * rowHeight, (detail.visible ? root.height * root.share : root.height) - y - foot.height - Theme.gapSmall)
        session: root.session
        tree: tree
        ready: keySource.ready
        chosenKey: history.keyText
        onPicked: key => history.key = key
        onGoTo: revision => root.hold(revision)
    }
    Column {
        id: foot
        anchors { left: parent.left; right: parent.right; top: list.bottom; topMargin: Theme.gapSmall }
        spacing: Theme.gapSmall
        AsOfBar {
            width: parent.width
            visible: root.newest > 0
            revision: root.asOf
            newest: root.newest
            oldest: root.newest > 0 ? Math.max(1, keySource.compactRevision, history.compactRevision, tree.compactRevision) : 1
            changedLater: tree.changedLater
            held: root.held > 0
            onMoved: revision => root.hold(revision)
            onLetGo: root.held = 0
        }
        ChosenBar {
            width: parent.width
            visible: tree.chosenKeys > 0
            session: root.session
            tree: tree
            acts: acts
            asOf: root.asOf
            newest: root.newest
        }
    }
    Item {  // between the two halves: drag it
        id: border
        anchors { left: parent.left; right: parent.right; top: foot.bottom }
        height: Theme.gap + 4
        visible: history.keyText.length > 0
        Rectangle { anchors.centerIn: parent; width: parent.width; height: 1; color: Theme.color.line }
        Rectangle { anchors.centerIn: parent; width: 36; height: 3; radius: 1.5; color: borderArea.containsMouse || borderArea.pressed ? Theme.color.accent : Theme.color.strongLine }
        MouseArea {
            id: borderArea
            anchors { fill: parent; margins: -3 }
            hoverEnabled: true
            cursorShape: Qt.SizeVerCursor
            onPositionChanged: event => {
                if (pressed)
                    root.share = Math.min(0.75, Math.max(0.25, mapToItem(root, 0, event.y).y / root.height))
            }
        }
    }
    KeyDetail {
        id: detail
        anchors { left: parent.left; right: parent.right; top: border.bottom }
        height: Math.max(240 * Theme.u, root.height - y)
        visible: history.keyText.length > 0
        session: root.session
        source: keySource
        history: history
        acts: acts
        held: root.held > 0
        onMoved: revision => root.hold(revision)
        onEdit: root.edit()
    }
}
