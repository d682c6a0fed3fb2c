// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TreePane has the search, the key tree with its menu, and the "as of" revision. It is the left column of the Keys
// workspace, and the upper half of the Keys tab.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property KeyCommands commands
    property ChangeList changes  // the compact form has none
    property bool compact: false  // searches only the names of keys, and shows values instead of sizes
    readonly property KeyBrowser browser: commands.browser
    readonly property real minimumHeight: search.implicitHeight + asOf.implicitHeight + list.prefixBarHeight
                                          + 4.5 * list.rowHeight
    property bool showsChanges: false
    property string recoveryNote  // about a compacted revision that is read from the WAL
    property int order: -1  // a RankedTree.Order, or -1 for key order
    readonly property bool ranked: showsChanges || order >= 0 && list.showsUsage
    readonly property string searchText: search.text
    readonly property int searchScope: scope.current === 1 ? KeyTree.Values
        : scope.current === 2 ? KeyTree.Deleted : KeyTree.Anywhere
    readonly property real inset: compact ? 0 : 1.5 * Theme.gap
    signal prefixPicked(prefix: var)

    function takeFocus() {
        ranked ? rankedList.forceActiveFocus() : list.forceActiveFocus()
    }
    function focusSearch() {
        search.forceActiveFocus()
        search.selectAll()
    }
    function focusRevision() {
        asOf.focusField()
    }
    function pickPrefix(prefix: var) {
        browser.history.clear()
        prefixPicked(prefix)
    }
    // A right-click outside the checked rows applies to that row alone.
    function showMenu(path: var, branch: bool, checked: bool, at: point) {
        if (!checked) {
            browser.tree.chooseNone()
            branch || showsChanges ? pickPrefix(path) : browser.history.choose(path)
        }
        menu.openAt(at)
    }

    onSearchScopeChanged: browser.tree.chooseNone()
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

    KeyMenu {
        id: menu
        commands: root.commands
    }
    Card {
        anchors.fill: parent
        visible: !root.compact
    }
    ColumnLayout {
        anchors.fill: parent
        anchors.topMargin: root.inset
        anchors.bottomMargin: root.compact ? 0 : Theme.gap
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
                visible: search.length === 0 && !root.compact
                keys: "Ctrl+F"
            }
        }
        RowLayout {
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            visible: !root.compact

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
                current: root.changes?.onlyDeleted ? 1 : 0
                onChosen: index => root.changes.onlyDeleted = index === 1
            }
        }
        SmallText {
            objectName: "readFrom"
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            visible: root.browser.source.member.length > 0 && (!root.compact || root.browser.source.remote)
            text: qsTr("Reading from %1").arg(root.browser.source.member)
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
            Layout.leftMargin: root.compact ? 0 : Theme.gap
            Layout.rightMargin: Layout.leftMargin
            focus: true
            visible: !root.ranked
            usage: root.changes?.store ?? null
            session: root.browser.session
            tree: root.browser.tree
            ready: root.browser.source.ready
            databaseRevision: root.browser.source.databaseRevision
            oldestRevision: root.browser.oldest
            chosenKey: root.browser.history.keyText
            chosenPrefix: root.commands.prefixText
            onPicked: key => root.browser.history.choose(key)
            onGoTo: revision => root.browser.pin(revision)
            onBranchPicked: prefix => root.pickPrefix(prefix)
            onMenuRequested: (path, branch, checked, at) => root.showMenu(path, branch, checked, at)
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
                store: root.changes?.store ?? null
                changes: root.changes
                active: root.ranked
                language: Qt.uiLanguage
                order: root.showsChanges ? RankedTree.Changes : Math.max(0, root.order)
            }
            onSortRequested: order => root.order = order
            onMenuRequested: (row, at) => root.showMenu(row.path, row.branch, false, at)
            onPicked: row => row.branch || root.showsChanges ? root.pickPrefix(row.path)
                : root.browser.history.choose(row.path)
        }
        Divider {
            visible: !root.compact && (!root.showsChanges || root.changes.kubernetes)
        }
        Column {
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            visible: root.showsChanges && root.changes.kubernetes

            Toggle {
                width: parent.width
                text: qsTr("Hide leases (%L1)").arg(root.changes?.leases ?? 0)
                checked: root.changes?.hideLeases ?? false
                onToggled: root.changes.hideLeases = checked
            }
            Toggle {
                width: parent.width
                text: qsTr("Hide events (%L1)").arg(root.changes?.events ?? 0)
                checked: root.changes?.hideEvents ?? false
                onToggled: root.changes.hideEvents = checked
            }
        }
        SmallText {
            objectName: "recoveryNote"
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            visible: text.length > 0 && !root.showsChanges
            text: root.recoveryNote
            color: Theme.color.warning
            wrapMode: Text.Wrap
        }
        AsOfControl {
            id: asOf
            compact: root.compact
            visible: !root.showsChanges
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            browser: root.browser
        }
    }
}
