// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Models
import Raftarium.Wal
import Raftarium.Widgets
import "find.js" as Find

// This test drives the WAL workspace with the keyboard and the mouse while a real node writes its WAL.
Item {
    id: root
    width: 1342
    height: 680

    Timer {
        running: true
        repeat: true
        interval: 16
        onTriggered: if (bench.session) bench.session.advance(0.016)
    }
    Component {
        id: component
        WalWorkspace {
            id: shown
            CommandKeys { commands: CommandList { groups: [shown.commandGroup] } }
            anchors.fill: parent
            focus: true
            session: bench.session
        }
    }

    TestCase {
        name: "WAL workspace"
        when: windowShown

        readonly property int patience: 60000
        property Item workspace

        function cleanup() { Find.reportFailure(this) }
        function named(name) { return Find.first(workspace, item => item.objectName === name) }
        function shows(text) { tryVerify(() => Find.label(workspace, text) !== null, patience, text) }
        function type(text) {
            for (const character of text)
                keyClick(character)
            keyClick(Qt.Key_Return)
        }
        function cleanupTestCase() { bench.close() }

        function test_filterSelectAndInspect() {
            verify(bench.real())
            tryVerify(() => bench.session.phase === Session.Live, patience)
            tryVerify(() => bench.session.summary.leaderName.length > 0, patience)
            workspace = createTemporaryObject(component, root)
            shows("✓ CRC chain valid")
            bench.session.actions.put("course/room", "H-106")
            shows("H-106")

            keySequence("Ctrl+F")
            type("term:x")
            verify(Find.beginning(workspace, "\"term:\" needs a number") !== null)
            keyClick(Qt.Key_Escape)
            type("key:course/")
            const list = named("records")
            tryCompare(list, "count", 1, patience)
            verify(list.activeFocus)
            bench.session.actions.put("other", "1")
            bench.session.actions.put("course/day", "Monday")
            shows("Monday")
            compare(list.count, 2)

            keyClick(Qt.Key_Home)
            const hex = named("walBytes")
            const tree = hex.tree
            tryVerify(() => tree.text(RecordTree.Summary) === "put course/room = H-106", patience)
            tryVerify(() => bench.session.links.index > 0)
            tryVerify(() => Find.label(list, "rev ") !== null, patience)

            // A field selects its bytes, and a byte selects its field.
            Find.finishLayout(workspace)
            mouseClick(Find.label(named("walFields"), "value"))
            compare(tree.text(RecordTree.FieldHex), "1205482d313036")
            keyClick(Qt.Key_Left)
            keyClick(Qt.Key_Left)
            compare(Find.label(named("walFields"), "value"), null)
            const box = hex.boxOf(tree.text(RecordTree.RecordHex).indexOf("482d313036") / 2)
            mouseClick(hex, box.x + box.width / 2, box.y + box.height / 2)
            compare(tree.text(RecordTree.FieldValue), "H-106")
            verify(Find.label(named("walFields"), "value") !== null)
            keyClick(Qt.Key_Left)
            keyClick(Qt.Key_Left)
            shows("PutRequest.value")
            keyClick(Qt.Key_Left)
            compare(tree.text(RecordTree.FieldValue), "course/room")

            // The selected field carries over to the next record.
            workspace.focusNextPane()
            keyClick(Qt.Key_Down)
            tryVerify(() => tree.text(RecordTree.FieldValue) === "course/day", patience)

            keySequence("Ctrl+G")
            type("1")
            tryVerify(() => tree.text(RecordTree.Summary).startsWith("add voter n1"), patience)
            compare(named("walFilter").text, "")

            mouseClick(Find.button(workspace, "Damage a copy…"))
            shows("Truncate the copy here")

            // The list follows new records, but not after the user has selected an older one.
            const grow = count => {
                const wanted = list.count + count
                for (let i = 0; i < count; ++i)
                    bench.session.actions.put("more", "1")
                tryVerify(() => list.count >= wanted, patience)
            }
            list.forceActiveFocus()
            keyClick(Qt.Key_End)
            grow(15)
            const first = list.rows.first
            compare(first, list.count - list.rows.size)
            keyClick(Qt.Key_End)
            keyClick(Qt.Key_Up)
            grow(3)
            compare(list.rows.first, first)
        }
    }
}
