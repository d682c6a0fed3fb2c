// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Keys panel shows the key tree at any revision, and below it the history of the selected key.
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

    readonly property bool replay: session.phase === Session.Replay
    readonly property alias browser: browser
    readonly property KeyTree tree: browser.tree
    readonly property KeyHistory history: browser.history
    property real share: height < 620 * Theme.u ? 0.4 : 0.46  // of the height, for the tree
    clip: detail.visible && detail.y + detail.height > height

    function edit() {
        putRow.edit(history.key, detail.shownValue, history.newest, history.lease)
    }

    KeyBrowser {
        id: browser
        session: root.session
        active: root.visible
        searchText: search.text
        searchScope: how.where
        onRevealed: row => list.show(row)
    }
    Connections {
        target: browser.source
        function onReplaced() { putRow.close() }
    }

    Column {
        id: top
        width: parent.width
        spacing: Theme.gap

        Item {
            id: tools
            readonly property bool twoRows: how.x < 48 * Theme.u  // the buttons leave no room for the search field
            width: parent.width
            height: twoRows ? 2 * Theme.controlHeight + Theme.gapSmall : Theme.controlHeight
            Field {
                id: search
                anchors.bottom: parent.bottom
                width: tools.twoRows ? parent.width : how.x - Theme.gapSmall
                placeholderText: qsTr("Search…")
                rightPadding: count.visible ? count.width + 2 * Theme.gap : Theme.gap
                Keys.onDownPressed: list.forceActiveFocus()
                Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape && text.length > 0
                Keys.onEscapePressed: clear()
                TextLabel {
                    id: count
                    anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                    visible: search.width > 200 * Theme.u && root.tree.shownRevision > 0
                    text: root.tree.searches ? qsTr("%Ln found", "", root.tree.foundKeys)
                                             : qsTr("%Ln keys", "", root.tree.total)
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
                available: root.session.phase !== Session.Empty
                text: qsTr("New key…")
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
            onWritten: key => root.history.key = key
            onImportAsked: importDialog.open()
        }
        SearchStatus {
            width: parent.width
            tree: root.tree
        }
    }

    Dialog {
        id: importDialog
        title: qsTr("Import keys")
        body: qsTr("Choose a file exported from Raftarium, or a file containing the output of etcdctl with “-w json”. "
            + "If any line is invalid, nothing is imported.")
        yes: qsTr("Import")
        ready: file.text.length > 0
        onAboutToShow: overwrite.checked = false
        onOpened: file.forceActiveFocus()
        onAccepted: {
            browser.acts.importFrom(file.text, overwrite.checked)
            browser.acts.act()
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
        height: Math.max(prefixBarHeight + 2 * rowHeight,
            (detail.visible ? root.height * root.share : root.height) - y - foot.height - Theme.gapSmall)
        session: root.session
        tree: root.tree
        ready: browser.source.ready
        chosenKey: root.history.keyText
        onPicked: key => root.history.key = key
        onGoTo: revision => browser.pin(revision)
    }
    Column {
        id: foot
        anchors { left: parent.left; right: parent.right; top: list.bottom; topMargin: Theme.gapSmall }
        spacing: Theme.gapSmall
        StaleNotice {
            width: parent.width
            browser: browser
        }
        AsOfBar {
            width: parent.width
            visible: browser.newest > 0
            revision: browser.asOf
            newest: browser.newest
            oldest: browser.oldest
            changedLater: root.tree.changedLater
            held: browser.pinned
            onMoved: revision => browser.pin(revision)
            onLetGo: browser.pin(0)
        }
        ChosenBar {
            width: parent.width
            visible: root.tree.chosenKeys > 0
            session: root.session
            tree: root.tree
            acts: browser.acts
            asOf: browser.asOf
            newest: browser.newest
        }
    }
    Item {  // between the two halves: drag it
        id: border
        anchors { left: parent.left; right: parent.right; top: foot.bottom }
        height: Theme.gap + 4
        visible: root.history.keyText.length > 0
        Rectangle { anchors.centerIn: parent; width: parent.width; height: 1; color: Theme.color.line }
        Rectangle {
            anchors.centerIn: parent
            width: 36
            height: 3
            radius: 1.5
            color: borderArea.containsMouse || borderArea.pressed ? Theme.color.accent : Theme.color.strongLine
        }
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
        visible: root.history.keyText.length > 0
        session: root.session
        source: browser.source
        history: root.history
        acts: browser.acts
        held: browser.pinned
        onMoved: revision => browser.pin(revision)
        onEdit: root.edit()
    }
}
