// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Keys workspace shows the key tree, the versions of the selected key, and the diff between two of them. While no
// key is selected, it shows the overview or the changes of the whole store.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Layouts
import QtQuick.Templates as T
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property Session session
    property string dataVerdict  // such as "Data differs"; empty if nothing is wrong with the nodes' data
    readonly property var hints: showsChanges ? [
        {keys: qsTr("Space"), text: qsTr("Select")},
        {keys: "Enter", text: qsTr("Show history")}
    ] : !hasKey ? [] : [
        {keys: qsTr("Click"), text: qsTr("Compare with previous")},
        {keys: qsTr("Shift+click"), text: qsTr("Choose A")}
    ]
    readonly property bool busy: visible && (browser.tree.loading || browser.history.loading || diff.lines.loading
        || wholeStore.task.running || showsStore && (showsChanges ? changes.pending : overview.pending))
    readonly property bool showsSelection: versions.showsSelection
    readonly property bool missesKey: browser.history.unresolvedRevision > 0
    readonly property bool showsStore: !hasKey && !missesKey && !browser.source.recorded
    readonly property bool showsChanges: showsStore && storePane.showsChanges
    readonly property bool hasKey: browser.history.keyText.length > 0
    readonly property bool hasStore: session.phase !== Session.Empty && session.phase !== Session.Failed
        && !(browser.source.offline && !browser.source.ready && session.offline.state !== OfflineSource.Loading)
    // In a low window, the axes fold away and the diff's lines tighten.
    readonly property bool low: Window.height < 744 * Theme.u
    readonly property CommandGroup commandGroup: group
    signal openRequested()
    signal targetRequested(target: WriteTarget)

    function run(command: string) {
        commands.run(command)
    }
    function importFile(path: string) {
        dialogs.importPath = path
        commands.run("import")
    }
    function restoreAll() {
        dialogs.restoreAll()
    }
    function focusNextPane() {
        if (tree.activeFocus && showsStore)
            storePane.takeFocus()
        else if (tree.activeFocus && browser.history.written)
            versions.takeFocus()
        else if (versions.activeFocus)
            diff.takeFocus()
        else
            tree.takeFocus()
    }

    objectName: "keysWorkspace"
    onShowsChangesChanged: {
        const local = !browser.source.offline && !browser.source.remote
        if (showsChanges && local && wholeStore.revision < browser.newest && changes.rows.selectedCount === 0)
            wholeStore.refresh()
    }

    KeyBrowser {
        id: browser
        session: root.session
        active: root.visible
        detailed: true
        walUnread: wholeStore.walUnread
        searchText: root.showsChanges ? "" : tree.searchText
        searchScope: root.showsChanges ? KeyTree.Anywhere : tree.searchScope
    }
    HistorySource {
        id: wholeStore
        source: browser.source
        active: root.visible
        newestRevision: browser.newest
        follows: root.showsStore && !root.showsChanges && !dialogs.opened
        needsWal: root.showsChanges || root.hasKey || dialogs.needsHistory
            || browser.beforeCompaction || root.missesKey
            || (browser.compacted > 1 || !browser.source.offline) && tree.searchScope === KeyTree.Deleted
    }
    StoreOverview {
        id: overview
        store: wholeStore
        active: root.visible && root.showsStore && !root.showsChanges
        language: Qt.uiLanguage
    }
    ChangeList {
        id: changes
        store: wholeStore
        active: root.visible && root.showsChanges
        language: Qt.uiLanguage
        text: tree.searchText
    }
    UnplacedVersions {
        id: unplaced
        store: wholeStore
        language: Qt.uiLanguage
        key: browser.history.key
    }
    AsOfDoubts {
        id: asOfDoubts
        store: wholeStore
        language: Qt.uiLanguage
        revision: browser.beforeCompaction ? browser.asOf : 0
        key: browser.history.key
    }
    Connections {
        target: browser.source
        function onReplaced() {
            editor.close()
            overview.prefix = changes.prefix = ""
            overview.assumeQuota(0)
            changes.from = changes.to = 0
        }
        function onOverviewRequested() {
            browser.history.clear()
            storePane.showsChanges = false
        }
    }
    PutRow {
        id: editor
        visible: false
        alwaysLarge: true
        session: root.session
        onWritten: key => {
            browser.pin(0)
            browser.history.clear()  // so that the new version is selected even if the key already was
            browser.history.choose(key)
        }
    }
    KeyCommands {
        id: commands
        browser: browser
        lines: diff.lines
        editor: editor
        changes: root.showsChanges ? changes : null
        prefix: root.showsChanges ? changes.prefix : overview.prefix
        onDialogRequested: name => dialogs.ask(name)
    }
    TransferDialogs {
        id: dialogs
        commands: commands
        store: wholeStore
        showsUnplaced: unplaced.current >= 0
        dataVerdict: root.dataVerdict
        onKeysMoved: overview.prefix = ""
        onTargetRequested: target => root.targetRequested(target)
    }

    CommandGroup {
        id: group
        readonly property string whyNoChange: root.hasKey && diff.lines.changeCount > 0 ? ""
                                              : qsTr("Compare two different versions first.")
        title: qsTr("Keys")
        session: root.session
        when: root.visible && root.hasStore

        Command {
            name: "searchKeys"
            title: qsTr("Search keys")
            keys: ["Ctrl+F"]
            needsKeyboard: true
            onTriggered: tree.focusSearch()
        }
        Command {
            name: "goToRevision"
            title: qsTr("Go to a revision")
            keys: ["Ctrl+G"]
            needsKeyboard: true
            when: browser.newest > 0
            onTriggered: root.showsChanges ? storePane.focusRevision() : tree.focusRevision()
        }
        Command {
            name: "goUp"
            title: qsTr("Close the key, or go up one level")
            keys: ["Backspace"]
            when: root.hasKey || root.missesKey || commands.prefixText.length > 0
            onTriggered: root.hasKey || root.missesKey ? browser.history.clear()
                : root.showsChanges ? changes.prefix = "" : overview.goUp()
        }
        Command {
            name: "nextChange"
            title: qsTr("Next change")
            keys: ["F7"]
            whyNot: group.whyNoChange
            onTriggered: diff.goToChange(false)
        }
        Command {
            name: "previousChange"
            title: qsTr("Previous change")
            keys: ["Shift+F7"]
            whyNot: group.whyNoChange
            onTriggered: diff.goToChange(true)
        }
    }

    KeyToolbar {
        id: toolbar
        width: root.width
        visible: root.hasStore
        commands: commands
    }
    C.SplitView {
        anchors { fill: parent; topMargin: toolbar.height + Theme.gap }
        visible: root.hasStore
        handle: SplitHandle {
            upright: true
            implicitWidth: Theme.gap
        }

        TreePane {
            id: tree
            C.SplitView.preferredWidth: root.showsStore && root.width > 70 * Theme.bodySize
                ? Math.min(28 * Theme.bodySize, root.width * 0.3) : Math.min(288 * Theme.u, root.width * 0.27)
            C.SplitView.minimumWidth: 220 * Theme.u
            focus: true
            commands: commands
            changes: changes
            showsChanges: root.showsChanges
            recoveryNote: asOfDoubts.storeNote
            onPrefixPicked: prefix => root.showsChanges ? changes.prefix = prefix : overview.prefix = prefix
        }
        Card {
            C.SplitView.fillWidth: true
            C.SplitView.minimumWidth: 480 * Theme.u

            EmptyState {
                anchors.centerIn: parent
                visible: !root.hasKey && !root.showsStore
                title: !root.missesKey ? qsTr("No key is selected") : wholeStore.walPending ? qsTr("Reading the WAL…")
                    : qsTr("The keys of revision %1 are unknown").arg(String(browser.history.unresolvedRevision))
                text: !root.missesKey ? qsTr("Select a key to see its versions and what changed between them.")
                    : wholeStore.walPending ? ""
                    : qsTr("It was compacted, or it only deleted keys. Press Backspace for the overview.")
            }
            HistoryStatus {
                id: status
                readonly property real room: visible ? height + 2 * Theme.gap : 1
                anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gap }
                anchors.leftMargin: Theme.gapLarge
                store: wholeStore
                outdated: root.showsStore && !store.needsScan && store.revision > 0 && !browser.source.offline
                    && (browser.source.remote || store.revision < browser.newest && root.showsChanges
                        || !store.complete)
            }
            StorePane {
                id: storePane
                anchors { fill: parent; margins: 1; bottomMargin: status.room }
                visible: root.showsStore
                browser: browser
                overview: overview
                changes: changes
                showsAxis: !root.low
            }
            ColumnLayout {
                anchors { fill: parent; margins: 1; bottomMargin: status.room }
                visible: root.hasKey
                spacing: 0

                KeyHeader {
                    Layout.fillWidth: true
                    browser: browser
                    lines: diff.lines
                    recovered: asOfDoubts
                }
                Divider {}
                C.SplitView {
                    id: columns
                    Layout.fillWidth: true
                    Layout.fillHeight: true
                    handle: Rectangle {
                        implicitWidth: 1
                        color: T.SplitHandle.hovered ? Theme.color.accent : Theme.color.line
                        containmentMask: Item {
                            x: -Theme.gapSmall
                            width: Theme.gap
                            height: columns.height
                        }
                    }

                    VersionPane {
                        id: versions
                        C.SplitView.preferredWidth: Math.min(374 * Theme.u, columns.width * 0.42)
                        C.SplitView.minimumWidth: 230 * Theme.u
                        browser: browser
                        unplaced: unplaced
                        showsAxis: !root.low
                    }
                    ValuePairPane {
                        C.SplitView.fillWidth: true
                        visible: unplaced.current >= 0
                        source: browser.source
                        pair: unplaced.pair
                    }
                    DiffPane {
                        id: diff
                        C.SplitView.fillWidth: true
                        C.SplitView.minimumWidth: 240 * Theme.u
                        browser: browser
                        visible: unplaced.current < 0
                        tight: root.low
                    }
                }
                KeepVersions {
                    Layout.fillWidth: true
                    Layout.leftMargin: 1.5 * Theme.gap
                    Layout.rightMargin: Theme.gap
                    Layout.preferredHeight: 2.6 * Theme.smallSize
                    visible: browser.history.newest > 0 && browser.history.keepVersions >= 0
                        && !browser.history.lacksNewer
                    enabled: !browser.source.readOnly
                    history: browser.history
                    acts: browser.acts
                }
            }
        }
    }
    Card {
        anchors.fill: parent
        visible: !root.hasStore

        Column {
            anchors.centerIn: parent
            width: parent.width
            spacing: Theme.gapLarge

            EmptyState {
                anchors.horizontalCenter: parent.horizontalCenter
                title: qsTr("No keys to show")
                text: qsTr("Open a cluster, a data directory or a snapshot file to browse its keys.")
            }
            PushButton {
                anchors.horizontalCenter: parent.horizontalCenter
                text: qsTr("Open folder…")
                primary: true
                onClicked: root.openRequested()
            }
        }
    }
}
