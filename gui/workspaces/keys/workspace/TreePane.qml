// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TreePane is the left column of the Keys workspace: the search, the key tree and the "as of" revision.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property KeyBrowser browser
    required property ChangeList changes
    property bool showsChanges: false
    property int order: -1  // a RankedTree.Order, or -1 for key order
    readonly property bool ranked: showsChanges || order >= 0 && list.showsUsage
    readonly property string searchText: search.text
    readonly property int searchScope: scope.current === 1 ? KeyTree.Values
        : scope.current === 2 ? KeyTree.Deleted : KeyTree.Anywhere
    readonly property real inset: 1.5 * Theme.gap
    signal putRequested()
    signal prefixPicked(prefix: var)

    function takeFocus() {
        ranked ? rankedList.forceActiveFocus() : list.forceActiveFocus()
    }
    function focusSearch() {
        search.forceActiveFocus()
        search.selectAll()
    }
    function clearSearch() {
        search.clear()
    }
    function focusRevision() {
        asOf.focusField()
    }

    onShowsChangesChanged: if (scope.current === 1) scope.current = 0
    onSearchTextChanged: if (searchText.length === 0) browser.tree.reveal(browser.history.key)

    Connections {
        target: root.browser
        function onRevealed(row: int) { list.show(row) }
    }
    Connections {
        target: root.browser.source
        function onReplaced() {
            scope.current = 0
            root.order = -1
            search.clear()
        }
    }

    Card {
        anchors.fill: parent
    }
    ColumnLayout {
        anchors.fill: parent
        anchors.topMargin: root.inset
        anchors.bottomMargin: Theme.gap
        spacing: Theme.gap

        Field {
            id: search
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            placeholderText: scope.current === 1 ? qsTr("Search values") : qsTr("Search keys")
            font.family: length > 0 ? Theme.mono : Theme.sans
            font.pixelSize: Theme.smallSize
            Keys.onDownPressed: accepted()
            onAccepted: root.ranked ? root.takeFocus() : list.enter()
            Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape
            Keys.onEscapePressed: length > 0 ? clear() : root.takeFocus()

            KeyHint {
                anchors.right: parent.right
                anchors.rightMargin: Theme.gap
                anchors.verticalCenter: parent.verticalCenter
                visible: search.length === 0
                keys: "Ctrl+F"
            }
        }
        RowLayout {
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            spacing: Theme.gap

            Segments {
                id: scope
                letters: Theme.smallSize
                Layout.fillWidth: true
                visible: !root.showsChanges
                choices: [qsTr("Keys"), qsTr("Values"), qsTr("Deleted")]
                onChosen: index => current = index
            }
            Segments {
                letters: Theme.smallSize
                Layout.fillWidth: true
                visible: root.showsChanges
                choices: [qsTr("All"), qsTr("Deleted")]
                current: root.changes.onlyDeleted ? 1 : 0
                onChosen: index => root.changes.onlyDeleted = index === 1
            }
            LockableButton {
                source: root.browser.source
                text: qsTr("Put…")
                Layout.minimumWidth: implicitWidth
                onClicked: root.putRequested()
            }
        }
        StaleNotice {
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            browser: root.browser
        }
        SearchStatus {
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            tree: root.browser.tree
            completeText: qsTr("%Ln found", "", root.browser.tree.foundKeys)
        }
        KeyList {
            id: list
            Layout.fillWidth: true
            Layout.fillHeight: true
            Layout.topMargin: -Theme.gapSmall
            Layout.bottomMargin: -Theme.gap
            Layout.leftMargin: Theme.gap
            Layout.rightMargin: Theme.gap
            focus: true
            overview: true
            visible: !root.ranked
            usage: root.changes.store
            session: root.browser.session
            tree: root.browser.tree
            ready: root.browser.source.ready
            databaseRevision: root.browser.source.databaseRevision
            chosenKey: root.browser.history.keyText
            onPicked: key => root.browser.history.choose(key)
            onGoTo: revision => root.browser.pin(revision)
            onBranchPicked: prefix => root.prefixPicked(prefix)
            onSortRequested: order => root.order = order
        }
        RankedList {
            id: rankedList
            Layout.fillWidth: true
            Layout.fillHeight: true
            Layout.margins: Theme.gap
            Layout.topMargin: -Theme.gapSmall
            Layout.bottomMargin: -Theme.gap
            visible: root.ranked
            tree: RankedTree {
                store: root.changes.store
                changes: root.changes
                active: root.ranked
                language: Qt.uiLanguage
                order: root.showsChanges ? RankedTree.Changes : Math.max(0, root.order)
            }
            onSortRequested: order => root.order = order
            onPicked: row => row.branch || root.showsChanges ? root.prefixPicked(row.path)
                : root.browser.history.choose(row.path)
        }
        Divider {
            visible: !root.showsChanges || root.changes.kubernetes
        }
        Column {
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            visible: root.showsChanges && root.changes.kubernetes

            Toggle {
                width: parent.width
                text: qsTr("Hide leases (%L1)").arg(root.changes.leases)
                checked: root.changes.hideLeases
                onToggled: root.changes.hideLeases = checked
            }
            Toggle {
                width: parent.width
                text: qsTr("Hide events (%L1)").arg(root.changes.events)
                checked: root.changes.hideEvents
                onToggled: root.changes.hideEvents = checked
            }
        }
        AsOfControl {
            id: asOf
            visible: !root.showsChanges
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            browser: root.browser
        }
    }
}
