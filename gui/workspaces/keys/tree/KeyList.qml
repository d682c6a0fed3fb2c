// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyList shows the key tree with its column headers, or its loading, empty or error state. Up and Down move through
// the rows, Right and Left open and close a branch, Space checks a row, and the Menu key opens its menu.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property Session session
    required property KeyTree tree
    required property bool ready       // somebody can be asked
    property string chosenKey          // as fullName
    property string chosenPrefix
    readonly property real rowHeight: Math.round(Theme.smallSize * 1.4 + 8 * Theme.u)
    property real oldestRevision: 0  // that can be read, also from the WAL
    readonly property real oldestReadable: oldestRevision > tree.revision ? oldestRevision : tree.compactRevision
    readonly property bool readsWal: usage !== null && usage.walPending && usage.task.running
    property real databaseRevision: 0  // of files on disk; later changes are marked as existing only in the WAL
    property HistorySource usage  // adds the Size and Writes columns
    readonly property bool showsUsage: (usage?.complete ?? false) && !tree.searches && tree.revision === 0
    readonly property bool offline: session.phase === Session.Offline
    readonly property bool remote: tree.source?.remote ?? false
    readonly property bool opening: session.phase === Session.Opening || offline && !ready
    readonly property real prefixBarHeight: head.y
    signal picked(var key)
    signal branchPicked(var prefix)
    signal menuRequested(path: var, branch: bool, checked: bool, at: point)
    signal sortRequested(order: int)  // a RankedTree.Order
    signal goTo(real revision)

    function show(row: int) {
        list.currentIndex = row
        list.positionViewAtIndex(row, ListView.Contain)
    }
    function enter() {
        list.forceActiveFocus()
        walk(tree.searches ? 0 : list.currentIndex)
    }
    function pick(row: int) {
        list.currentIndex = row
        const item = list.itemAtIndex(row) as KeyRow
        if (!item)
            return
        if (item.branch)
            branchPicked(tree.keyAt(row))
        if (item.branch)
            tree.toggle(row)
        else if (item.kind === KeyTree.Key)
            picked(tree.keyAt(row))
    }
    function showMenu(row: int, at: var) {
        const item = list.itemAtIndex(row) as KeyRow
        if (item && item.kind !== KeyTree.More)
            menuRequested(tree.keyAt(row), item.branch, item.chosen > 0,
                          at ?? item.mapToItem(null, item.width / 2, item.height))
    }
    function walk(to: int) {
        if (list.count === 0)
            return
        const row = Math.max(0, Math.min(list.count - 1, to))
        list.currentIndex = row
        list.positionViewAtIndex(row, ListView.Contain)
        const item = list.itemAtIndex(row) as KeyRow
        if (item && item.kind === KeyTree.Key)
            picked(tree.keyAt(row))
        else if (item && item.branch)
            branchPicked(tree.keyAt(row))
    }
    function seen() {
        if (list.count > 0 && list.visible)
            tree.show(Math.floor((list.contentY - list.originY) / rowHeight),
                Math.ceil((list.contentY - list.originY + list.height) / rowHeight))
    }

    KeyPrefixBar {
        id: prefixBar
        x: Theme.gapSmall
        width: parent.width - 2 * x
        tree: root.tree
    }
    TableHead {
        id: head
        y: prefixBar.needed ? prefixBar.height + Theme.gapSmall : 0
        visible: !root.tree.denied
        width: parent.width
        inset: Theme.gapSmall
        onSortRequested: column => root.sortRequested(column - 4)
        columns: [
            {title: qsTr("Key")},
            {title: qsTr("Value"), width: 0.3 * width / Theme.u, from: root.tree.showsValues ? 0 : Infinity},
            {title: "", width: 10},  // marks later changes
            root.tree.where === KeyTree.Deleted
                ? {title: qsTr("Deleted at"), width: 72, right: true}
                : {title: qsTr("Count"), width: Math.max(40, String(root.tree.total).length * 11.5), right: true},
            {title: qsTr("Size"), width: 66, right: true, sortable: true, from: root.showsUsage ? 300 : Infinity},
            {title: qsTr("Writes"), width: 56, right: true, sortable: true, from: root.showsUsage ? 300 : Infinity}
        ]
    }

    ListView {
        id: list
        anchors { left: parent.left; right: parent.right; top: head.bottom; topMargin: 2; bottom: parent.bottom }
        cacheBuffer: 0  // see WatchesPanel
        clip: true
        focus: true
        model: root.tree
        reuseItems: true
        boundsBehavior: Flickable.StopAtBounds
        currentIndex: -1
        highlightFollowsCurrentItem: false
        keyNavigationEnabled: false
        activeFocusOnTab: true
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }
        onContentYChanged: moved.ask()
        onCountChanged: moved.ask()
        onHeightChanged: moved.ask()
        onVisibleChanged: moved.ask()
        Later { id: moved; onDue: root.seen() }
        Accessible.role: Accessible.Tree
        Accessible.name: qsTr("Keys")

        Keys.onUpPressed: root.walk(currentIndex - 1)
        Keys.onDownPressed: root.walk(currentIndex + 1)
        Keys.onRightPressed: {
            const item = itemAtIndex(currentIndex) as KeyRow
            if (item && item.branch && !item.open)
                root.tree.toggle(currentIndex)
            else
                root.walk(currentIndex + 1)
        }
        Keys.onLeftPressed: {
            const item = itemAtIndex(currentIndex) as KeyRow
            if (item && item.branch && item.open)
                root.tree.toggle(currentIndex)
            else if (root.tree.parentRow(currentIndex) >= 0)
                root.walk(root.tree.parentRow(currentIndex))
        }
        Keys.onPressed: event => {
            const page = Math.max(1, Math.floor(height / root.rowHeight) - 1)
            const to = {[Qt.Key_PageUp]: currentIndex - page, [Qt.Key_PageDown]: currentIndex + page,
                        [Qt.Key_Home]: 0, [Qt.Key_End]: count - 1}[event.key]
            event.accepted = to !== undefined
            if (event.accepted)
                root.walk(to)
        }
        Keys.onReturnPressed: root.pick(currentIndex)
        Keys.onSpacePressed: root.tree.choose(currentIndex)
        Keys.onMenuPressed: root.showMenu(currentIndex, null)

        delegate: KeyRow {
            width: ListView.view.width
            height: root.rowHeight
            session: root.session
            table: head
            searched: root.tree.searches
            // Reading the name and the revision makes this binding follow them.
            usage: root.showsUsage && fullName.length > 0 && root.usage.revision > 0
                ? root.usage.usageOf(root.tree.keyAt(index), branch) : ["", ""]
            walOnly: root.databaseRevision > 0 && modified > root.databaseRevision
            current: kind !== KeyTree.More && fullName === (branch ? root.chosenPrefix : root.chosenKey)
            pointed: ListView.isCurrentItem && list.activeFocus
            onPicked: {
                list.forceActiveFocus(Qt.MouseFocusReason)
                root.pick(index)
            }
            onMenuRequested: at => root.showMenu(index, at)
            onTicked: root.tree.choose(index)
        }
    }

    LoadingRows {
        anchors { left: list.left; right: list.right; top: list.top; margins: Theme.gap }
        visible: (root.tree.loading || root.opening) && list.count === 0 && root.tree.error.length === 0
        rowHeight: root.rowHeight
        rows: Math.max(0, Math.min(6, Math.floor(list.height / rowHeight) - 2))  // two rows are left for its text
    }
    Rectangle {  // what was read last stays, and says so
        anchors { left: list.left; right: list.right; bottom: list.bottom }
        height: staleText.implicitHeight + Theme.gap
        visible: list.count > 0 && !root.offline && (!root.ready || root.tree.error.length > 0)
        color: Theme.color.panel
        border.width: 1
        border.color: Theme.color.warning
        radius: Theme.radiusSmall
        TextLabel {
            id: staleText
            anchors.centerIn: parent
            width: parent.width - 2 * Theme.gap
            wrapMode: Text.Wrap
            text: (root.ready ? qsTr("A read failed, so the keys are shown as of revision %1.")
                              : qsTr("No node is reachable, so the keys are shown as of revision %1."))
                .arg(String(root.tree.shownRevision))
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
            HoverHandler { id: whyHover }
            Hint { text: root.tree.error; isData: true; shown: whyHover.hovered && text.length > 0 }
        }
    }
    ErrorBox {
        anchors { left: list.left; right: list.right; top: list.top; topMargin: Theme.gap }
        visible: list.count === 0 && root.tree.error.length > 0 && root.tree.compactRevision === 0 && !root.tree.denied
        text: qsTr("The keys could not be read.")
        server: root.tree.error
        onAgain: root.tree.reload()
    }
    Column {
        anchors.centerIn: list
        width: list.width
        spacing: Theme.gapLarge
        visible: root.tree.compactRevision > 0
        EmptyState {
            anchors.horizontalCenter: parent.horizontalCenter
            title: qsTr("Revision %1 has been compacted").arg(String(root.tree.revision))
            text: root.readsWal ? qsTr("Reading the WAL…")
                : qsTr("The keys at that revision are no longer available. The oldest readable revision is %1.")
                    .arg(String(root.oldestReadable))
                  + (root.usage ? "" : " " + qsTr("The Keys workspace may still find them in the WAL."))
        }
        PushButton {
            anchors.horizontalCenter: parent.horizontalCenter
            visible: !root.readsWal
            text: qsTr("Go to %1").arg(String(root.oldestReadable))
            primary: true
            onClicked: root.goTo(root.oldestReadable)
        }
    }
    EmptyState {
        anchors.centerIn: list
        visible: root.session.phase !== Session.Empty && !root.opening && list.count === 0
            && !root.tree.loading && !root.tree.searching && root.tree.error.length === 0
        title: !root.ready
            ? (root.session.phase === Session.Replay ? qsTr("Searching the recording…") : qsTr("No node is reachable"))
            : root.tree.incomplete ? qsTr("Nothing found so far")
            : root.tree.typed.length > 0
            ? [qsTr("No key contains “%1”"), qsTr("No value contains “%1”"),
               qsTr("No deleted key contains “%1”")][root.tree.where].arg(root.tree.typed)
            : root.tree.where === KeyTree.Deleted ? qsTr("No deleted keys are stored")
            : prefixBar.prefix.length > 0 ? qsTr("No key starts with “%1”").arg(prefixBar.prefix)
            : root.session.phase === Session.Replay ? qsTr("No keys have changed yet")
            : root.tree.revision > 0 ? qsTr("There were no keys at revision %1").arg(root.tree.revision)
            : qsTr("The store is empty")
        text: !root.ready && root.remote ? qsTr("Raftarium keeps trying. Check your network connection or tunnel.")
            : !root.ready ? (root.session.phase === Session.Replay ? "" : qsTr("Start a node or heal the partition."))
            : root.session.phase === Session.Replay
                ? qsTr("A recording contains only the keys that changed while it was being recorded.")
            : root.tree.incomplete ? qsTr("The search is incomplete.")
            : root.tree.searches || root.tree.typed.length > 0 || root.offline || root.remote
                || root.tree.revision > 0 ? ""
            : qsTr("Click “New key…”, or run etcdctl put in a terminal.")
    }
}
