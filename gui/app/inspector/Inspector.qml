// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The panels at the right, one tab each, or two side by side. A panel keeps its state until its cluster is closed, wherever it
// is; while another one is shown it is hidden, and does no work.
//
// Whoever wants a tab opened says session.selection.openTab("wal"): the tab shows what is selected. Of two tabs the one that
// asked stays. A panel that can show a recording says so: readonly property bool replays: true.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Wal
import Raftarium.Widgets

Item {
    id: root
    objectName: "inspector"

    required property Session session
    property int current: 0    // place in `tabs`
    property int beside: -1    // of a second one at its right; -1: none
    property bool wide: false  // there is room for two
    property bool arranging: false  // a lesson is opening a tab
    property bool guided: false  // a lesson is open, so other workspaces are unavailable
    readonly property bool two: wide && beside >= 0 && beside !== current
    // In the order of tabNames() in options.cpp.
    readonly property var tabs: ["node", "log", "keys", "watches", "leases", "wal", "storage", "members", "security", "console", "rules"]
    readonly property var titles: [qsTr("Node"), qsTr("Log"), qsTr("Keys"), qsTr("Watches"), qsTr("Leases"), qsTr("WAL"),
                                   qsTr("Storage"), qsTr("Members"), qsTr("Security"), qsTr("Console"), qsTr("Rules")]
    readonly property real foot: selected.height + Theme.gap * 1.5
    readonly property bool stepping: first.stepping || second.stepping  // through the tabs, by arrow keys
    readonly property Item consoleInput: consolePage.typedInto?.inputField ?? null  // null unless it is shown
    property bool atRight: false  // the pointer is over the second one, or was there last

    function open(name: string) {
        const tab = tabs.indexOf(name)
        if (tab < 0 || tab === current || (two && tab === beside))
            return
        if (two && !atRight)
            beside = tab
        else
            current = tab
    }
    // One that stands at the other side changes places with it.
    function show(tab: int, right: bool) {
        const left = right ? (tab === current ? beside : current) : tab
        if (right || (two && tab === beside))
            beside = right ? tab : current
        current = left
        if (tabs[tab] === "console" && !stepping)
            focusConsole()
    }
    function request(tab: int) {
        session.selection.openTab(tabs[tab])
        if (tabs[tab] === "console")
            focusConsole()
    }
    // To the tab after (1) or before (-1).
    function step(by: int) {
        const right = two && atRight
        show(((right ? beside : current) + by + tabs.length) % tabs.length, right)
    }
    function focusConsole() { consoleFocus.ask() }
    function enterInConsole(line: string) { consolePage.shown?.enter(line) }
    function toggleBeside() {
        if (two)
            beside = -1
        else
            beside = current === tabs.indexOf("keys") ? tabs.indexOf("wal") : tabs.indexOf("keys")
    }

    // Remembered from one run to the next.
    property bool complete: false
    readonly property var opened: beside >= 0 ? [tabs[current], tabs[beside]] : [tabs[current]]
    onOpenedChanged: if (complete) session.settings.tabs = opened
    Component.onCompleted: {
        const kept = session.settings.tabs.map(name => tabs.indexOf(name)).filter(tab => tab >= 0)
        current = kept[0] ?? current
        beside = kept[1] ?? -1
        complete = true
    }
    Connections {
        target: root.session.selection
        function onTabAsked(tab: string) { root.open(tab) }
    }
    Later {
        id: consoleFocus  // a popup that is closing may still move the focus
        onDue: {
            const inDialog = Array.from(root.T.Overlay.overlay?.children ?? []).some(popup => popup.activeFocus)
            if (consolePage.visible && !inDialog)
                consolePage.shown?.focusInput()
        }
    }

    InspectorSide {
        id: first
        width: root.two ? Math.floor((root.width - Theme.gap * 1.5) / 2) : root.width
        height: root.height - root.foot
        titles: root.titles
        tab: root.current
        canSplit: root.wide && !root.two
        onChosen: tab => root.show(tab, false)
        onBesideAsked: root.toggleBeside()
        onEntered: root.atRight = false
    }
    InspectorSide {
        id: second
        x: root.width - width
        width: first.width
        height: first.height
        visible: root.two
        titles: root.titles
        tab: Math.max(0, root.beside)
        canSplit: true
        split: true
        onChosen: tab => root.show(tab, true)
        onBesideAsked: root.toggleBeside()
        onEntered: root.atRight = true
    }

    // Their parts reach the ids above only because this file is not bound: Qt 6.4's Loader takes no component of a bound one.
    // qmllint disable unqualified
    component Page: InspectorPage {
        required property int tab
        readonly property string name: root.tabs[tab]
        readonly property bool isSecond: root.two && tab === root.beside
        session: root.session
        workspace: !root.guided && (name === "keys" || name === "wal") ? name : ""
        visible: tab === root.current || isSecond
        x: (isSecond ? second.x : 0) + Theme.gapLarge
        y: first.bodyY
        width: Math.floor(first.width - 2 * Theme.gapLarge)  // so that nothing is cut at the edge
        height: first.height - y - Theme.gapLarge * 0.75
    }
    Page { tab: 0; panel: NodePanel { session: (parent as SessionScope).session } }
    Page { tab: 1; panel: LogPanel { session: (parent as SessionScope).session } }
    Page { tab: 2; asksCluster: true; panel: KeysPanel { session: (parent as SessionScope).session } }
    Page { tab: 3; asksCluster: true; panel: WatchesPanel { session: (parent as SessionScope).session } }
    Page { tab: 4; asksCluster: true; panel: LeasesPanel { session: (parent as SessionScope).session } }
    Page { tab: 5; asksCluster: true; panel: WalPanel { session: (parent as SessionScope).session } }
    Page { tab: 6; asksCluster: true; panel: StoragePanel { session: (parent as SessionScope).session; offersOverview: !root.guided } }
    Page { tab: 7; panel: MembersPanel { session: (parent as SessionScope).session } }
    Page { tab: 8; panel: SecurityPanel { session: (parent as SessionScope).session } }
    Page {
        id: consolePage
        readonly property var typedInto: visible && root.session.controllable ? shown : null
        tab: 9
        panel: ConsolePanel { session: (parent as SessionScope).session; offersExamples: !root.guided }
        // A lesson that only shows the output keeps the arrow keys.
        onTypedIntoChanged: if (typedInto && !root.arranging && !root.stepping) root.focusConsole()
    }
    Page { tab: 10; panel: RulebookPanel { session: (parent as SessionScope).session } }

    LazyLoader {
        id: selected
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
        needed: root.visible
        sourceComponent: SelectionFoot { room: root.height * 0.45; session: root.session }
    }
    // qmllint enable unqualified
}
