// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test drives the Keys workspace on a real node with the keyboard and the mouse.
import QtQuick
import QtTest
import Raftarium.Keys
import Raftarium.Models
import "find.js" as Find

Item {
    id: root
    width: 1340
    height: 760

    Timer {
        running: true
        repeat: true
        interval: 16
        onTriggered: bench.session?.advance(0.016)
    }
    Component {
        id: workspaceComponent
        KeysWorkspace {
            anchors.fill: parent
            session: bench.session
        }
    }
    Component {
        id: panelComponent
        KeysPanel {
            anchors.fill: parent
            session: bench.session
        }
    }

    TestCase {
        name: "Keys workspace"
        when: windowShown

        readonly property int patience: 60000
        property var workspace: null
        property var revisions: []

        function cleanup() { Find.reportFailure(this) }
        function initTestCase() {
            verify(bench.real(1))
            tryVerify(() => bench.session.api.reachable && bench.session.summary.leaderName.length > 0, patience)
            workspace = workspaceComponent.createObject(root)
            for (const replicas of [1, 2, 3]) {
                const before = Math.max(1, bench.session.summary.newestRevision)
                const config = {a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, replicas: replicas}
                bench.session.actions.put("shop/config", JSON.stringify(config))
                tryVerify(() => bench.session.summary.newestRevision > before, patience)
                revisions.push(bench.session.summary.newestRevision)
            }
        }
        function cleanupTestCase() {
            workspace?.destroy()
            bench.close()
        }
        function shown(text) {
            tryVerify(() => Find.label(root, text) !== null, patience, text)
            Find.finishLayout(root)
            return Find.label(root, text)
        }
        function typeText(text) {
            for (const character of text)
                keyClick(character)
        }

        function test_browseCompareAndRestore() {
            const [first, second, third] = revisions
            const history = Find.first(workspace, item => item.searchScope !== undefined)
                .browser.history
            const comparesPair = (a, b) => tryVerify(() => history.a === a && history.b === b, patience)
            workspace.forceActiveFocus()
            keyClick(Qt.Key_F, Qt.ControlModifier)
            typeText("conf")
            shown("shop/config")
            keyClick(Qt.Key_Return)
            comparesPair(second, third)
            tryCompare(bench.session.links, "revision", third, patience)

            mouseClick(shown("replicas 1 → 2"))
            comparesPair(first, second)
            keyClick(Qt.Key_Up)
            comparesPair(second, third)
            keyClick(Qt.Key_Down, Qt.ShiftModifier)
            comparesPair(first, third)

            const diff = Find.first(workspace, item => item.currentChange !== undefined)
            tryVerify(() => !workspace.busy && diff.lines.changeCount === 1, patience)
            keyClick(Qt.Key_F7)
            compare(diff.itemAtIndex(diff.currentChange).line.trim(), '"replicas": 1')
            const folded = diff.count
            mouseClick(diff.itemAtIndex(1), 200, 5)
            compare(diff.count, folded + 3)

            keyClick(Qt.Key_G, Qt.ControlModifier)
            typeText(String(second))
            keyClick(Qt.Key_Return)
            comparesPair(first, second)
            tryCompare(bench.session.links, "revision", second, patience)
            shown("◆")

            workspace.visible = false
            const panel = panelComponent.createObject(root)
            tryVerify(() => panel.history.keyText === "shop/config" && panel.history.b === second, patience)
            compare(panel.history.asOf, second)
            panel.visible = false
            panel.destroy()
            workspace.visible = true

            mouseClick(Find.button(workspace, "Latest"))
            comparesPair(second, third)
            mouseClick(Find.button(workspace, "Restore A…"))
            tryVerify(() => Find.button(Find.top(root), "Restore") !== null, patience)
            mouseClick(Find.button(Find.top(root), "Restore"))
            shown("replicas 3 → 2")
        }

        function test_restoreFromChanges() {
            const put = (key, value) => {
                const before = bench.session.summary.newestRevision
                bench.session.actions.put(key, value)
                tryVerify(() => bench.session.summary.newestRevision > before, patience)
            }
            const pane = Find.first(workspace, item => item.searchScope !== undefined)
            put("conf/busy", "1")
            const a = bench.session.summary.newestRevision
            for (const key of ["conf/busy", "conf/added", "shop/config"])
                put(key, "wrong")
            pane.takeFocus()
            keyClick(Qt.Key_Backspace)
            shown("Largest prefixes")
            pane.changes.from = a
            mouseClick(shown("Changes"))
            tryVerify(() => !pane.changes.store.walPending && !workspace.busy && pane.changes.b === a + 3, patience)
            shown("1 added · 2 changed")
            pane.changes.rows.toggle(-1)
            put("conf/busy", "newer")

            mouseClick(Find.button(workspace, "Restore…"))
            for (const action of ["Delete", "Overwrite", "Skip: changed since B"])
                tryVerify(() => Find.label(Find.top(root), action) !== null, patience, action)
            Find.finishLayout(Find.top(root))
            mouseClick(Find.button(Find.top(root), "Restore"))
            tryVerify(() => Find.label(Find.top(root), "Restore complete") !== null, patience)
            keyClick(Qt.Key_Escape)
            Find.button(workspace, "Restore…").clicked()
            const totals = "Skip: already restored (2) · Skip: changed since B (1)"
            tryVerify(() => Find.label(Find.top(root), totals) !== null, patience)
            keyClick(Qt.Key_Escape)
            pane.changes.store.refresh()
            for (const summary of ["Same value", "Created and deleted", "1 → newer"])
                shown(summary)
        }
    }
}
