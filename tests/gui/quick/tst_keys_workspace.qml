// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test drives the Keys workspace on a real node with the keyboard and the mouse.
import QtQuick
import QtTest
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Widgets
import "find.js" as Find

Item {
    id: root
    width: 1340
    height: 760

    Timer {
        running: true
        repeat: true
        interval: 48
        onTriggered: bench.session?.advance(0.048)
    }
    Component {
        id: workspaceComponent
        KeysWorkspace {
            id: shown
            CommandKeys { commands: CommandList { groups: [shown.commandGroup] } }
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
                const config = {a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, replicas: replicas}
                revisions.push(put("shop/config", JSON.stringify(config)))
            }
        }
        function cleanupTestCase() {
            workspace?.destroy()
            bench.close()
        }
        function shown(text) {
            tryVerify(() => Find.label(Find.top(root), text) !== null, patience, text)
            Find.finishLayout(Find.top(root))
            return Find.label(Find.top(root), text)
        }
        function press(text) {
            tryVerify(() => Find.button(Find.top(root), text)?.enabled ?? false, patience, text)
            mouseClick(Find.button(Find.top(root), text))
        }
        function field(name) {
            const find = () => Find.first(Find.top(root), item => item.objectName === name)
            tryVerify(() => find() !== null, patience, name)
            return find()
        }
        function confirm(planned, button, reported) {
            shown(planned)
            press(button)
            shown(reported)
            press("Close")
        }
        // Runs an action that writes once, waits until the session knows of the write, and returns its revision.
        function write(action) {
            const revision = bench.revision() + 1
            action()
            tryCompare(bench.session.summary, "newestRevision", revision, patience)
            return revision
        }
        function put(key, value) {
            return write(() => bench.session.actions.put(key, value))
        }
        function chooseFromMenu(branch, command) {
            const list = Find.first(workspace, item => item.model?.typed !== undefined)
            const row = () => Array.from({length: list.count}, (_, i) => list.itemAtIndex(i))
                .find(item => item?.fullName === branch)
            tryVerify(() => row() !== undefined, patience, branch)
            list.forceLayout()
            mouseClick(row(), 100, 8, Qt.RightButton)
            const entry = () => Find.first(Find.top(root), item => item.text === command && item.why !== undefined)
            tryVerify(() => entry() !== null && entry().menu.height > 7 * entry().height, patience, command)
            mouseClick(entry())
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
            press("Restore…")
            compare(field("scopeRevision").text, String(second))
            confirm("Overwrite (1)", "Restore", "Overwritten (1)")
            shown("replicas 3 → 2")
        }

        function test_restoreFromChanges() {
            const pane = Find.first(workspace, item => item.searchScope !== undefined)
            const a = put("conf/busy", "1")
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

            press("Restore…")
            confirm("Overwrite (1) · Delete (1) · Skip: changed since B (1)", "Restore",
                    "Overwritten (1) · Deleted (1) · Skip: changed since B (1)")
            press("Restore…")
            shown("Skip: already the same (2) · Skip: changed since B (1)")
            press("Cancel")
            pane.changes.store.refresh()
            for (const summary of ["Same value", "Created and deleted", "1 → newer"])
                shown(summary)

            const height = root.height
            root.height = 390  // leaves no room for both the value and its facts
            Find.finishLayout(Find.top(root))
            const value = field("pairValue")
            const visibleLines = Math.min(value.height, root.height - value.mapToItem(root, 0, 0).y) / value.lineHeight
            root.height = height
            verify(visibleLines >= 3, `${visibleLines} lines`)
            mouseClick(shown("Overview"))
            Find.field(workspace, "Search keys").clear()
        }

        function test_transfer_1_moveAndCopyFromTheMenu() {
            for (const key of ["room/1", "room/2", "room/3"])
                put(key, "free")
            chooseFromMenu("room/", "Move…")
            field("copyTarget").text = "hall/"
            shown("Move (3)")
            put("room/2", "rival")
            press("Move")
            shown("Moved (2) · Skip: changed by another client (1)")
            press("Preview again")
            confirm("Move (1)", "Move", "Moved (1)")
            chooseFromMenu("hall/", "Copy…")
            field("copyTarget").text = "room/"
            confirm("Create (3)", "Copy", "Created (3)")
        }
        function test_transfer_1_wrongDataIsNotCopiedSilently() {
            workspace.dataVerdict = "Data differs"
            for (const command of ["Copy…", "Move…", "Export…"]) {
                press(command)
                tryVerify(() => Find.beginning(Find.top(root), "Data differs. The keys are read from") !== null)
                Find.finishLayout(Find.top(root))
                press("Cancel")
            }
            workspace.dataVerdict = ""
        }
        function test_transfer_2_exportAndImport() {
            chooseFromMenu("room/", "Export…")
            Find.field(Find.top(root), "file").text = bench.file("keys.jsonl")
            press("Save")
            shown(`3 keys were saved in ${bench.file("keys.jsonl")}.`)
            press("Close")
            press("Export…")
            Find.field(Find.top(root), "file").text = bench.file("keys.jsonl")
            shown("This file already exists.")
            verify(Find.button(Find.top(root), "Replace the file") !== null)
            press("Cancel")
            put("room/1", "mine")
            press("Import…")
            Find.field(Find.top(root), "file").text = bench.file("none.jsonl")
            shown(`${bench.file("none.jsonl")} cannot be read: No such file or directory`)
            Find.field(Find.top(root), "file").text = bench.file("keys.jsonl")
            shown("Skip: already the same (2) · Skip: already exists (1)")
            shown("File format: rows with a key and a value")
            const current = shown('currently "mine"')
            verify(current.width >= current.implicitWidth)
            verify(current.mapToItem(null, 0, 0).y > shown("Skip: already exists").mapToItem(null, 0, 0).y)
            verify(!Find.button(Find.top(root), "Import").enabled)
            press("Overwrite existing keys")
            confirm("Overwrite (1) · Skip: already the same (2)", "Import",
                    "Overwritten (1) · Skip: already the same (2)")
        }
        function test_transfer_3_restoreDeletedKeysAndARevision() {
            const before = bench.revision()
            chooseFromMenu("room/", "Delete")
            write(() => mouseClick(Find.button(Find.popupOf(shown("Delete 3 keys?")), "Delete")))
            press("Restore…")
            confirm("Create (3)", "Restore", "Created (3)")
            put("room/1", "taken")
            put("room/new", "1")
            Find.first(workspace, item => item.searchScope !== undefined).browser.pin(before)
            press("Restore…")
            confirm("Overwrite (1) · Delete (1) · Skip: already the same (2)", "Restore",
                    "Overwritten (1) · Deleted (1) · Skip: already the same (2)")
        }
        function test_transfer_3_restoreSaysThatItsHistoryIsOutdated() {
            const before = put("room/late", "1")
            chooseFromMenu("room/", "Restore…")
            field("scopeKey").text = "room/late"
            tryVerify(() => Find.beginning(Find.top(root), "No deleted keys match.") !== null, patience)
            compare(Find.button(Find.top(root), "Scan again"), null)
            write(() => bench.session.actions.deleteKey("room/late", before))
            shown(`Deletions after revision ${before} are not included.`)
            press("Scan again")
            shown("Create (1)")
            compare(Find.button(Find.top(root), "Scan again"), null)
            press("Cancel")
        }
        function test_transfer_4_aPausedClusterIsPreviewed() {
            bench.session.time.togglePause()
            tryVerify(() => bench.session.time.showsPausedCluster, patience)
            chooseFromMenu("room/", "Copy…")
            field("copyTarget").text = "paused/"
            shown("Create (3)")
            press("Copy")
            tryVerify(() => Find.label(Find.top(root), "Copy keys") === null, patience)
            bench.session.time.togglePause()
            shown("Created (3)")
            press("Close")
        }

        function test_transfer_5_aPrefixReplacesTheOpenKey() {
            Find.first(workspace, item => item.searchScope !== undefined).browser.history.choose("shop/config")
            tryVerify(() => workspace.hasKey && !workspace.busy, patience)
            mouseClick(shown("hall/"))
            press("Delete")
            shown("hall/*")
            press("Cancel")
        }
        function test_transfer_6_escapeAsksBeforeDiscarding() {
            press("New key…")
            tryVerify(() => Find.field(Find.top(root), "key")?.activeFocus ?? false, patience)
            typeText("unsaved")
            mouseClick(shown("Lease ID"))
            keyClick(Qt.Key_Escape)
            press("Discard")
            tryVerify(() => Find.field(Find.top(root), "key") === null, patience)
        }

        function test_versionsToKeep() {
            for (let i = 0; i < 5; ++i)
                put("often", "" + i)
            Find.first(workspace, item => item.searchScope !== undefined).browser.history.choose("often")
            shown("5 versions")
            const three = Find.first(workspace, item => item.modelData === "3" && item.selected !== undefined)
            mouseMove(three)
            tryVerify(() => Find.beginning(workspace, "3 versions will be discarded.") !== null, patience)
            mouseClick(three)
            press("Keep 3")
            tryVerify(() => three.selected, patience)
            mouseMove(workspace, 900, 5)
            shown("The newest 3 versions are kept.")
        }
    }
}
