// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Keys
import Raftarium.Models
import "find.js" as Find

// The Keys panel on three real nodes, as a person uses it.
Item {
    id: root
    width: 600
    height: 1400

    Timer { running: true; repeat: true; interval: 48; onTriggered: if (bench.session) bench.session.advance(0.048) }
    Component { id: keysComponent; KeysPanel { width: 600; height: 1360; session: bench.session } }

    property string said  // the last toast
    Connections {
        target: bench.session ? bench.session.actions : null
        function onToast(text: string) { root.said = text }
    }

    TestCase {
        name: "Key browser"
        when: windowShown

        readonly property int patience: 60000
        property var panel: null

        function cleanup() { Find.reportFailure(this) }
        function initTestCase() {
            verify(bench.nodeProgramIsBuilt(), "raftarium-node is not built")
            verify(bench.real(3))
            tryVerify(() => bench.session.phase === Session.Live && bench.session.summary.leaderName.length > 0, patience)
            panel = keysComponent.createObject(root)
            tryVerify(() => Find.label(panel, "The store is empty") !== null, patience)
        }
        function cleanupTestCase() {
            if (panel)
                panel.destroy()
            bench.close()
        }

        function press(text) {
            tryVerify(() => Find.button(panel, text) !== null && Find.button(panel, text).enabled, patience, text)
            mouseClick(Find.button(panel, text))
        }
        function draft(key, value) {
            if (!Find.button(panel, "Create"))
                press("New key…")
            Find.field(panel, "key").text = key
            Find.field(panel, "value").text = value
        }
        function overwriteButton() {
            return Find.first(panel, item => item.clicked !== undefined && String(item.text).startsWith("Overwrite"))
        }
        function overwrite() {
            tryVerify(() => overwriteButton() !== null, patience)
            overwriteButton().clicked()
        }
        function closeForm() {
            Find.first(panel, item => item.editing !== undefined)?.close()
        }
        // Writes it by hand, and agrees to overwrite an existing key.
        function put(key, value) {
            draft(key, value)
            press("Create")
            const written = () => Find.field(panel, "key").text === ""
            tryVerify(() => written() || overwriteButton() !== null, patience)
            if (!written())
                overwrite()
            tryVerify(written, patience)
        }
        // Items that the list keeps to use them again are not its rows.
        function row(fullName) {
            const list = Find.first(panel, item => item.itemAtIndex !== undefined)
            for (let i = 0; i < list.count; ++i)
                if (list.itemAtIndex(i) && list.itemAtIndex(i).fullName === fullName)
                    return list.itemAtIndex(i)
            return null
        }
        function click(fullName) {
            tryVerify(() => row(fullName) !== null, patience, fullName)
            mouseClick(row(fullName), 120, 8)
        }
        function openBranch(fullName) {
            tryVerify(() => row(fullName) !== null, patience, fullName)
            if (!row(fullName).open)
                click(fullName)
        }
        function tick(fullName) {
            const box = Find.first(row(fullName), item => item.ticked !== undefined && item.covered !== undefined)
            mouseClick(box)
        }
        // The open question, its button being pressable.
        function answer(title, yes) {
            let question = null
            tryVerify(() => {
                question = Find.popupOf(Find.beginning(Find.top(panel), title))
                return question !== null
            }, patience, title)
            mouseClick(Find.button(question, yes))
        }
        // By the model: what a version on the axis is, and what the tree shows.
        function mark(revision) {
            return Find.first(panel, item => item.side !== undefined && item.row?.revision === revision)
        }
        function valueOf(fullName) {
            return row(fullName) ? row(fullName).value : ""
        }

        function test_1_putAndHistory() {
            put("app/theme", "{\"dark\": false, \"scale\": 1}")
            tryVerify(() => row("app/theme") !== null, patience, "its branch is opened")
            const first = bench.revision()
            put("app/theme", "{\"dark\": true, \"scale\": 1}")
            tryVerify(() => valueOf("app/theme").includes("true"), patience)
            click("app/theme")
            tryVerify(() => Find.beginning(panel, "Now: version 2") !== null, patience)
            tryVerify(() => Find.beginning(panel, "  \"dark\": true,") !== null, patience, "it is shown as JSON")
            tryVerify(() => mark(first + 1) !== null && mark(first) !== null, patience)
            compare(mark(first + 1).side, "B")
            mouseClick(mark(first), 10, 40, Qt.LeftButton, Qt.ShiftModifier)
            tryVerify(() => Find.label(panel, "1 change") !== null, patience)
            compare(mark(first).side, "A")
        }

        function test_2_keysThatAreNotText() {
            put("a\\x41", "four")  // a backslash stands for itself; in the list it is doubled
            put("aA", "real")
            const sign = Find.first(Find.field(panel, "key"), item => item.text === "Aa")
            mouseClick(sign)
            compare(sign.text, "0x")
            Find.field(panel, "key").text = "00 1f 69 64 78"
            Find.field(panel, "value").text = "bytes"
            press("Create")
            tryCompare(sign, "text", "Aa", patience)
            tryVerify(() => row("a\\\\x41") !== null && row("aA") !== null && row("\\x00\\x1fidx") !== null, patience)
            click("a\\\\x41")
            press("Delete")
            answer("Delete a\\\\x41?", "Delete")
            tryVerify(() => row("a\\\\x41") === null, patience)
            verify(row("aA") !== null)
            click("aA")
            press("Delete")
            // Changed while it is asked: it stays.
            bench.session.actions.put("aA", "newer")
            tryVerify(() => valueOf("aA") === "newer", patience)
            answer("Delete aA?", "Delete")
            tryVerify(() => root.said.includes("was not deleted"), patience)
            verify(row("aA") !== null)
        }

        // Of the chosen key: pressed, changed by hand, put.
        function edit(value) {
            press("Edit")
            tryVerify(() => Find.field(Find.top(panel), "value").activeFocus, patience)
            Find.field(Find.top(panel), "value").text = value
        }
        function test_2_editKeepsTheLeaseAndWhatOthersWrote() {
            bench.lease("leased/key", "C:\\new\\table", 600)
            click("leased/")
            click("leased/key")
            tryVerify(() => Find.beginning(panel, "Now: version 1") !== null, patience)
            tryVerify(() => Find.beginning(panel, "C:\\new\\table") !== null, patience, "as it was written")
            press("Edit")
            const value = Find.field(panel, "value")
            tryCompare(value, "text", "C:\\new\\table")
            const lease = Find.field(panel, "none").text
            verify(lease.length > 4, lease)
            verify(Find.field(panel, "key").readOnly)
            press("Save")  // as it was shown
            tryVerify(() => Find.beginning(panel, "Now: version 2") !== null, patience)
            tryVerify(() => Find.field(panel, "key") === null, patience)
            press("Edit")
            compare(Find.field(panel, "none").text, lease)
            tryVerify(() => Find.beginning(panel, "C:\\new\\table") !== null, patience)
            value.text = "mine"
            bench.session.actions.put("leased/key", "theirs")
            tryVerify(() => valueOf("leased/key") === "theirs", patience)
            press("Save")
            tryVerify(() => Find.beginning(panel, "Nothing was written") !== null, patience)
            compare(valueOf("leased/key"), "theirs")
            compare(value.text, "mine", "nothing typed is lost")
            overwrite()
            tryVerify(() => valueOf("leased/key") === "mine", patience)
            tryVerify(() => Find.field(panel, "key") === null, patience)
        }
        function test_2_newKeyAsksBeforeOverwriting() {
            bench.lease("leased/other", "theirs", 600)
            click("leased/other")
            tryVerify(() => Find.beginning(panel, "Now: version 1") !== null, patience)
            closeForm()
            press("New key…")
            compare(Find.field(panel, "key").text, "", "the selected key is not edited")
            draft("leased/other", "mine")
            press("Create")
            tryVerify(() => overwriteButton() !== null, patience)
            compare(valueOf("leased/other"), "theirs")
            verify(Find.field(panel, "none").text.length > 4, "the form shows the lease that is kept")
            overwrite()
            tryVerify(() => valueOf("leased/other") === "mine", patience)
            tryVerify(() => Find.beginning(panel, "Now: version 2") !== null, patience)
            tryVerify(() => Find.field(panel, "key").text === "", patience)
            press("Edit")
            verify(Find.field(panel, "none").text.length > 4, "the lease is kept")
            closeForm()
        }
        function test_2_newKeyStartsAsText() {
            draft("inHex", "")
            Find.finishLayout(panel)
            mouseClick(Find.placed(panel, item => item.text === "Aa" && item.parent.returnWrites !== undefined))
            verify(Find.beginning(panel, "Hex mode") !== null)
            put("inHex", "41")
            put("port", "2379")
            tryVerify(() => valueOf("inHex") === "A" && valueOf("port") === "2379", patience)
        }
        function test_2_tabLeadsFromKeyToValue() {
            put("tabbed", "1")
            Find.field(panel, "key").forceActiveFocus()
            keyClick(Qt.Key_Tab)
            verify(Find.field(panel, "value").activeFocus)
        }
        function test_2_theValueHasAContextMenu() {
            draft("menu", "some text")
            const value = Find.field(panel, "value")
            const choose = text => {
                Find.finishLayout(panel)
                mouseClick(value, 10, 10, Qt.RightButton)
                const entry = () => Find.first(Find.top(panel), item => item.text === text && item.offered === true)
                tryVerify(() => entry() !== null, patience, text)
                Find.finishLayout(Find.top(panel))
                mouseClick(entry())
                tryVerify(() => entry() === null && value.activeFocus, patience, text)
            }
            choose("Select all")
            choose("Cut")
            compare(value.text, "")
            choose("Paste")
            compare(value.text, "some text")
            draft("", "")
        }
        function test_2_aLongValueHasRoom() {
            put("long", Array.from({length: 40}, (_, i) => "line " + i).join("\n"))
            click("long")
            tryVerify(() => Find.beginning(panel, "Now: version 1") !== null, patience)
            press("Edit")
            tryVerify(() => Find.field(Find.top(panel), "Find in the value…") !== null, patience, "it takes the window")
            const value = Find.field(Find.top(panel), "value")
            verify(value.height > 300 && Find.label(Find.top(panel), "12") !== null, "lines are numbered")
            Find.field(Find.top(panel), "Find in the value…").text = "line 39"
            tryCompare(value, "selectedText", "line 39")
            keyClick(Qt.Key_Escape)
            tryVerify(() => Find.field(Find.top(panel), "Find in the value…") === null, patience)
            compare(Find.field(panel, "value").text, value.text, "the row has it all")
            closeForm()
        }
        function test_2_selectedAndCopied() {
            click("long")
            tryVerify(() => Find.beginning(panel, "line 3") !== null, patience)
            const list = Find.first(panel, item => item.selectedText !== undefined && item.lines !== undefined)
            mousePress(list, 1, 4)
            mouseMove(list, 200, 30)
            mouseRelease(list, 200, 30)
            compare(list.selectedText, "line 0\nline 1")
            keyClick(Qt.Key_A, Qt.ControlModifier)
            verify(list.selectedText.endsWith("line 38\nline 39"))
        }
        function test_2_returnDeletesNothing() {
            click("long")
            press("Delete")
            tryVerify(() => Find.beginning(Find.top(panel), "Delete long?") !== null, patience)
            tryVerify(() => Find.button(Find.popupOf(Find.beginning(Find.top(panel), "Delete long?")), "Cancel").activeFocus, patience)
            keyClick(Qt.Key_Return)
            tryVerify(() => Find.beginning(Find.top(panel), "Delete long?") === null, patience)
            verify(row("long") !== null)
            bench.write("many/", 120, 1, true)
            tryVerify(() => row("many/") !== null && row("many/").keys === 120, patience)
            tick("many/")
            press("Delete")
            tryVerify(() => Find.beginning(Find.top(panel), "Delete 120 keys?") !== null, patience)
            const yes = Find.button(Find.popupOf(Find.beginning(Find.top(panel), "Delete 120 keys?")), "Delete")
            verify(!yes.enabled)
            tryVerify(() => Find.first(Find.popupOf(Find.beginning(Find.top(panel), "Delete 120 keys?")),
                                       item => item.activeFocus) !== null, patience)
            keyClick(Qt.Key_Return)
            verify(row("many/") !== null)
            for (const digit of "120")
                keyClick(digit)
            verify(yes.enabled)
            keyClick(Qt.Key_Return)
            tryVerify(() => row("many/") === null, patience)
        }

        function test_3_asOf() {
            for (let i = 0; i < 4; ++i)
                put("room/" + i, "free")
            openBranch("room/")
            tryVerify(() => valueOf("room/3") === "free", patience)
            const then = bench.revision()
            put("room/1", "taken")
            put("room/new", "1")
            tryVerify(() => valueOf("room/1") === "taken" && row("room/new") !== null, patience)
            tick("room/")
            tryVerify(() => Find.label(panel, "5 selected  ✕") !== null, patience)
            press("Delete")
            answer("Delete 5 keys?", "Delete")
            tryVerify(() => row("room/") === null, patience)
            tryVerify(() => root.said.startsWith("5 keys were deleted"), patience)

            closeForm()  // there is room for the list
            panel.browser.pin(then)
            tryVerify(() => row("room/") !== null && row("room/").later, patience, "it is there as it was, and changed later")
            openBranch("room/")
            tryVerify(() => valueOf("room/1") === "free" && row("room/new") === null, patience)
            press("Latest")
            tryVerify(() => row("room/") === null, patience)
            for (let i = 0; i < 4; ++i)
                put("room/" + i, "free")
            closeForm()
        }

        function test_3_oneKeyLeftOut() {
            for (let i = 0; i < 3; ++i)
                put("lab/" + i, "free")
            openBranch("lab/")
            tryVerify(() => row("lab/2") !== null, patience)
            tick("lab/")
            tick("lab/1")
            verify(row("lab/").partly)
            tryVerify(() => Find.label(panel, "2 selected  ✕") !== null, patience)
            press("Delete")
            answer("Delete 2 keys?", "Delete")
            tryVerify(() => row("lab/0") === null && row("lab/2") === null, patience)
            verify(row("lab/1") !== null)
        }

        function test_4_search() {
            const field = Find.field(panel, "Search keys")
            field.text = "room/"
            tryVerify(() => row("app/") === null && row("room/2") !== null, patience)
            field.text = "hem"
            tryVerify(() => row("app/theme") !== null && row("room/2") === null, patience)
            tryVerify(() => Find.label(panel, "1 found") !== null, patience)
            field.text = ""
            tryVerify(() => row("room/") !== null, patience)
        }

        function test_5_keyboard() {
            click("aA")
            keyClick(Qt.Key_Down)  // a branch that is closed
            compare(row("app/").pointed, true)
            if (row("app/").open) {
                keyClick(Qt.Key_Left)
                tryVerify(() => row("app/theme") === null, patience)
            }
            keyClick(Qt.Key_Right)
            tryVerify(() => row("app/theme") !== null, patience)
            keyClick(Qt.Key_Right)
            tryVerify(() => row("app/theme").current, patience, "its history is shown")
            keyClick(Qt.Key_Space)
            tryVerify(() => Find.label(panel, "1 selected  ✕") !== null, patience)
            keyClick(Qt.Key_Space)
            keyClick(Qt.Key_Left)
            compare(row("app/").pointed, true)
            keyClick(Qt.Key_End)
            tryVerify(() => !row("app/").pointed, patience)
            keyClick(Qt.Key_Home)
            keyClick(Qt.Key_PageDown)
            keyClick(Qt.Key_PageUp)
        }

        function test_6_aFolderIsSelectedAndDeleted() {
            click("room/")
            tryVerify(() => row("room/").current, patience)
            press("Delete")
            tryVerify(() => Find.label(Find.top(panel), "room/*") !== null, patience)
            answer("Delete 4 keys?", "Delete")
            tryVerify(() => row("room/") === null, patience)
        }
        function test_6_escapeAsksBeforeDiscardingAnEdit() {
            click("aA")
            tryVerify(() => Find.beginning(panel, "newer") !== null, patience)
            edit("newer")
            keyClick(Qt.Key_Escape)
            tryVerify(() => Find.field(panel, "value") === null, patience, "nothing was changed")
            edit("unsaved")
            keyClick(Qt.Key_Escape)
            answer("Discard your changes?", "Keep editing")
            tryVerify(() => Find.field(panel, "value").activeFocus, patience)
            compare(Find.field(panel, "value").text, "unsaved")
            keyClick(Qt.Key_Escape)
            answer("Discard your changes?", "Discard")
            tryVerify(() => Find.field(panel, "value") === null, patience)
            compare(valueOf("aA"), "newer")
        }

        function test_7_aKeyChosenElsewhere() {
            if (row("app/").open)
                click("app/")
            tryVerify(() => row("app/theme") === null, patience)
            const revision = bench.revision() + 1
            bench.session.actions.put("app/deep/er", "1")
            tryVerify(() => bench.session.summary.newestRevision >= revision, patience)
            bench.session.selection.selectRevision(revision)
            tryVerify(() => row("app/deep/er") !== null && row("app/deep/er").current, patience)
            bench.session.selection.clear()
        }

        function test_7_generations() {
            put("twice", "1")
            click("twice")
            press("Delete")
            answer("Delete twice?", "Delete")
            tryVerify(() => row("twice") === null, patience)
            tryVerify(() => Find.beginning(panel, "Deleted at revision") !== null, patience)
            put("twice", "1")
            tryVerify(() => valueOf("twice") === "1", patience)
            tryVerify(() => Find.beginning(panel, "generation 2 · from") !== null, patience)
            verify(Find.beginning(panel, "generation 1 · ").text.includes(" to "))
            compare(Find.first(panel, item => item.kind === "delete" && item.side !== undefined) !== null, true)
        }

        function test_7_longVersionFitsItsBox() {
            for (let i = 0; i < 100; ++i)
                bench.session.actions.put("counter", "1")
            tryVerify(() => !bench.session.actions.busy, patience)
            click("counter")
            const newest = () => Find.first(panel, item => item.side === "B" && item.row?.version === 100)
            tryVerify(() => newest() !== null, patience)
            const axis = Find.first(panel, item => item.digitWidth !== undefined)
            verify(Find.label(newest(), "100").implicitWidth < axis.boxWidth(100))
            compare(axis.boxWidth(9), axis.size)
        }

        function test_7_lowWindowLaysNothingOverTheForm() {
            bench.session.actions.put("low", "1\n2\n3\n4\n5\n6")
            click("low")
            panel.height = 580
            tryVerify(() => Find.beginning(panel, "Now: version 1") !== null, patience)
            press("Edit")
            const topOf = item => item.mapToItem(panel, 0, 0).y
            const last = Find.button(panel, "⤢")
            tryVerify(() => topOf(last) > 150, patience, "the form has grown")
            tryVerify(() => topOf(Find.label(panel, "As of revision")) > topOf(last) + last.height, patience)
            verify(topOf(Find.beginning(panel, "Now: version 1")) > topOf(Find.label(panel, "As of revision")))
            closeForm()
            panel.height = 1360
        }
        function test_7_loadingRowsStayInTheList() {
            const list = Find.first(panel, item => item.prefixBarHeight !== undefined)
            const loading = Array.from(list.children).find(item => item.canCancel !== undefined)
            const wasVisible = loading.visible
            loading.visible = true
            for (const height of [480, 580, 720, 1360]) {
                panel.height = height
                waitForRendering(panel)
                tryVerify(() => loading.height > 0 && loading.y + loading.height <= list.height, patience, String(height))
            }
            loading.visible = wasVisible
        }
        function test_7_separatorsAreSignsAndCopiedAsTheyAre() {
            bench.session.actions.put("signs", "4\r5\u20286")
            click("signs")
            tryVerify(() => Find.beginning(panel, "4␍5␤6") !== null, patience)
            const list = Find.first(panel, item => item.selectedText !== undefined && item.lines !== undefined)
            mouseClick(list, 1, 4)
            keyClick(Qt.Key_A, Qt.ControlModifier)
            compare(list.selectedText, "4\r5\u20286")
        }
        function test_8_withoutTheLeader() {
            const old = bench.session.summary.leaderName
            bench.session.actions.node(Actions.Kill, old)
            tryVerify(() => bench.session.summary.leaderName.length > 0 && bench.session.summary.leaderName !== old, patience)
            bench.session.actions.put("aA", "after the kill")
            tryVerify(() => valueOf("aA") === "after the kill", patience)
        }
    }
}
