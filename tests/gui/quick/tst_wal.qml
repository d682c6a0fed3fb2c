// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Wal
import "find.js" as Find

// The log of a real node, as what it reports and as its files: live, after it was killed, and damaged.
Item {
    id: root
    width: 1240
    height: 900

    Timer { running: true; repeat: true; interval: 16; onTriggered: if (bench.session) bench.session.advance(0.016) }

    Component { id: walComponent; WalPanel { width: 600; height: 900; session: bench.session } }
    Component { id: logComponent; LogPanel { x: 620; width: 600; height: 900; session: bench.session } }

    TestCase {
        name: "Log and WAL of a real node"
        when: windowShown

        readonly property int patience: 60000
        property Item wal
        property Item log

        function cleanup() { Find.reportFailure(this) }
        function initTestCase() {
            verify(bench.nodeProgramIsBuilt(), "raftarium-node is not built")
            verify(bench.real())
            tryVerify(() => bench.session.phase === Session.Live && bench.session.summary.leaderName.length > 0, patience)
            bench.session.roster.select("n1")
        }
        function cleanupTestCase() { bench.close() }
        function init() {
            wal = createTemporaryObject(walComponent, root)
            log = createTemporaryObject(logComponent, root)
        }
        function record(text) {
            Find.finishLayout(wal)
            return Find.first(wal, item => item.columns !== undefined && item.row?.line === text)
        }
        function said(panel, part) {
            return Find.first(panel, item => item.lineCount !== undefined && String(item.text).includes(part))
        }

        function test_1_anEntryAndItsRecord() {
            bench.session.actions.put("course/room", "H-106")
            const text = "put course/room = H-106"
            tryVerify(() => Find.label(log, text) !== null && record(text) !== null, patience)
            mouseClick(Find.label(log, text))
            tryVerify(() => Find.beginning(wal, "Record ") !== null, patience, "its record is chosen")
            tryVerify(() => said(wal, "value H-106") !== null, patience, "with its bytes")
            verify(Find.label(wal, "valid") !== null)
            tryVerify(() => said(log, "In n1’s WAL: segment 0, byte ") !== null, patience)
            // The other way round.
            bench.session.selection.clear()
            tryVerify(() => Find.beginning(wal, "Record ") === null)
            mouseClick(record(text))
            tryVerify(() => said(log, "committed and stored on disk by 1 of 1") !== null, patience)
            // By keyboard: to the record before and back, and through the bytes.
            const records = findChild(wal, "recordList")
            const number = records.log.chosen
            keyClick(Qt.Key_Up)
            compare(records.log.chosen, number - 1)
            keyClick(Qt.Key_Down)
            compare(records.log.chosen, number)
            tryVerify(() => said(wal, "value H-106") !== null, patience)
            const bytes = Find.first(wal, item => item.objectName === "bytes")
            mouseClick(bytes, bytes.placeWidth + bytes.cell / 2, bytes.rowHeight / 2)
            compare(bytes.held, 0)
            keyClick(Qt.Key_Down)
            keyClick(Qt.Key_Right)
            compare(bytes.held, 9)
            verify(said(wal, "type 2 entryType") !== null)
            compare(bytes.bytes.fieldBegin, 8)
        }
        function test_1b_resizingKeepsColumnsAligned() {
            const misaligned = item => item.struckOut !== undefined && item.parent.columns !== undefined
                && item.x < item.parent.columns.summary - 1
            wal = createTemporaryObject(walComponent, root, { width: 340 })
            for (let round = 0; round < 3; ++round) {
                wal.width = 340
                tryVerify(() => record("put course/room = H-106")?.columns.narrow === true, patience)
                wal.width = 600
                tryVerify(() => Find.first(wal, misaligned) === null)
            }
        }
        function test_1c_aLinkClearsAFilterThatHidesItsRecord() {
            const text = "put course/room = H-106", records = findChild(wal, "recordList")
            bench.session.selection.clear()
            records.filter = "type:confchange"
            tryVerify(() => records.window.count > 0 && records.progress === 1 && Find.label(log, text) !== null, patience)
            mouseClick(Find.label(log, text))
            tryVerify(() => records.filter === "" && record(text) !== null, patience)
            bench.session.selection.clear()
        }
        function test_2_killedAndDamaged() {
            bench.session.selection.clear()
            tryVerify(() => Find.beginning(wal, "Record ") === null)
            // The button leads to a byte of the newest entry.
            const flip = () => Find.first(wal, item => item.clicked !== undefined && item.hint !== undefined && item.hint.startsWith("Flip bit 0"))
            tryVerify(() => Find.button(wal, "Damage a copy…") !== null, patience)
            mouseClick(Find.button(wal, "Damage a copy…"))
            tryVerify(() => flip() !== null, patience)
            verify(said(wal, "value H-106") !== null)
            bench.session.selection.clear()
            tryVerify(() => Find.beginning(wal, "Record ") === null)
            bench.session.actions.put("last", "1")
            tryVerify(() => record("put last = 1") !== null, patience)
            bench.session.actions.node(Actions.Kill, "n1")
            tryVerify(() => Find.beginning(wal, "on disk when killed") !== null, patience)
            // The store has applied this entry long ago.
            mouseClick(record("put course/room = H-106"))
            tryVerify(() => said(wal, "value H-106") !== null, patience)
            const bytes = Find.first(wal, item => item.objectName === "bytes")
            mouseClick(bytes, bytes.placeWidth + 7.5 * bytes.cell, bytes.rowHeight * 3.5)
            tryVerify(() => Find.button(wal, "1") !== null || Find.button(wal, "0") !== null)
            mouseClick(flip())
            tryVerify(() => Find.label(wal, "The node fails to start from the damaged copy") !== null, patience)
            verify(said(wal, "0000000000000000-0000000000000000.wal at offset ") !== null, "in its own words")
            verify(said(wal, " (0x") !== null, "with the offset in hex too")
            mouseClick(Find.button(wal, "Truncate the copy here"))
            tryVerify(() => said(wal, "truncated at byte ") !== null, patience)
            tryVerify(() => said(wal, "entries that this member acknowledged are missing from the log") !== null, patience)
        }
    }
}
