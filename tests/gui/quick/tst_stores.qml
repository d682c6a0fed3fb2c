// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Models
import Raftarium.Panels
import "find.js" as Find

// Watches, leases and the store of one real node with a small quota: from the first watch to the alarm and back to work.
Item {
    id: root
    width: 620
    height: 1400

    Timer { running: true; repeat: true; interval: 16; onTriggered: if (bench.session) bench.session.advance(0.016) }

    Component { id: watchesComponent; WatchesPanel { width: 620; height: 1300; session: bench.session } }
    Component { id: leasesComponent; LeasesPanel { width: 620; height: 1300; session: bench.session } }
    Component { id: storageComponent; StoragePanel { width: 620; height: 1380; session: bench.session } }

    property string said  // the last toast that told of a failure
    Connections {
        target: bench.session ? bench.session.actions : null
        function onToast(text: string, command: string, bad: bool) { if (bad) root.said = text }
    }

    TestCase {
        name: "Watches, leases and storage of a real node"
        when: windowShown

        readonly property int patience: 90000
        readonly property int quotaMib: 4

        function cleanup() { Find.reportFailure(this) }
        function initTestCase() {
            verify(bench.nodeProgramIsBuilt(), "raftarium-node is not built")
            verify(bench.real(1, quotaMib))
            tryVerify(() => bench.session.phase === Session.Live && bench.session.summary.leaderName.length > 0, patience)
        }
        function cleanupTestCase() {
            bench.close()
        }
        function open(component) {
            const panel = createTemporaryObject(component, root)
            verify(panel)
            waitForRendering(panel)  // before that its buttons are not in their places
            return panel
        }
        function begins(panel, text) {
            return Find.beginning(panel, text) !== null
        }
        function press(panel, text) {
            tryVerify(() => { const found = Find.button(panel, text); return found !== null && found.enabled }, patience, text)
            mouseClick(Find.button(panel, text))
        }
        function showsWhole(panel, item) {
            const top = item.mapToItem(panel, 0, 0).y
            return top >= 0 && top + item.height <= panel.height
        }
        // The button of the open question, whose title ends with a question mark.
        function agree(panel, title, text) {
            let heading = null
            const isTitle = item => item.lineCount !== undefined && String(item.text).startsWith(title) && String(item.text).endsWith("?")
            tryVerify(() => { heading = Find.first(Find.top(panel), isTitle); return heading !== null }, patience, title)
            press(Find.popupOf(heading), text)
        }

        function test_1_watch() {
            const panel = open(watchesComponent)
            Find.field(panel, "key prefix (empty for all keys)").text = "course/"
            press(panel, "Watch")
            tryVerify(() => begins(panel, "you · 1 watch"), patience)
            tryVerify(() => Find.label(panel, "course/…") !== null, patience, "its capsule")
            bench.session.actions.put("course/room", "H-200")
            tryVerify(() => Find.label(panel, "course/room") !== null, patience)
            bench.session.actions.put("elsewhere", "1")
            bench.session.actions.put("course/students", "40")
            tryVerify(() => Find.label(panel, "course/students") !== null, patience)
            compare(Find.label(panel, "elsewhere"), null)
            // From its commit until it was here.
            tryVerify(() => Find.first(panel, item => /^[\d.]+ (µs|ms|s)$/.test(item.text) && item.at !== undefined) !== null, patience)

            // The client stops reading; the store goes on, and the queue fills.
            const slow = Find.first(panel, item => item.visualPosition !== undefined)
            mouseClick(slow)
            bench.write("course/load", 900, 2000)
            tryVerify(() => Find.first(panel, item => String(item.text).includes("is reading too slowly")) !== null, patience)
            verify(slow.checked)
            mouseClick(slow)
            tryVerify(() => Find.first(panel, item => String(item.text).includes("is reading too slowly")) === null, patience, "it caught up")
            mouseClick(Find.placed(panel, item => item.hint === "Stop this watch"))
            tryVerify(() => !begins(panel, "you"), patience)
        }

        function test_2_lease() {
            const panel = open(leasesComponent)
            tryVerify(() => Find.label(panel, "No leases") !== null, patience)
            Find.field(panel, "seconds (60)").text = "600"
            press(panel, "Grant a lease")
            tryVerify(() => begins(panel, "of 600 s"), patience)
            tryVerify(() => Find.label(panel, "The lease was granted with a TTL of 600 s.") !== null, patience, "the new one is chosen")
            Find.field(panel, "key to attach").text = "session/1"
            press(panel, "Put")
            tryVerify(() => Find.label(panel, "session/1") !== null, patience)
            press(panel, "Renew")
            tryVerify(() => begins(panel, "A client renewed the lease"), patience)
            press(panel, "Revoke…")
            agree(panel, "Revoke the lease?", "Revoke")
            tryVerify(() => Find.label(panel, "No leases") !== null, patience)
        }

        function test_3_fromTheAlarmBackToWork() {
            const panel = open(storageComponent)
            tryVerify(() => begins(panel, "quota: 4.00 MiB"), patience)
            const large = "x".repeat(100000)
            root.said = ""
            for (let i = 0; i < 60 && root.said.length === 0; ++i) {
                bench.session.actions.put("load/blob", large)
                tryVerify(() => !bench.session.actions.busy, patience)
            }
            verify(root.said.includes("database space exceeded"), root.said)
            tryVerify(() => Find.label(panel, "NOSPACE") !== null, patience)
            tryVerify(() => Find.label(panel, "Usage by prefix and key ↗") !== null, patience, "the link to what fills it")
            press(panel, "Compact…")
            const fullHeight = panel.height
            panel.height = 240  // each following step has to be scrolled into view
            agree(panel, "Compact to revision", "Compact")
            tryVerify(() => begins(panel, "in use: "), patience, "what it brought")
            tryVerify(() => Find.first(panel, item => item.clicked !== undefined && item.primary === true && String(item.text).startsWith("Defragment n1")) !== null, patience)
            const defragment = () => Find.placed(panel, item => item.clicked !== undefined && String(item.text).startsWith("Defragment n1"))
            tryVerify(() => showsWhole(panel, defragment()), patience, "the Defragment button is in view")
            mouseClick(defragment())
            agree(panel, "Defragment n1?", "Defragment")
            tryVerify(() => begins(panel, "size: "), patience, "what it brought")
            tryVerify(() => { const disarm = Find.button(panel, "Disarm"); return disarm !== null && disarm.primary }, patience)
            tryVerify(() => showsWhole(panel, Find.button(panel, "Disarm")), patience, "the Disarm button is in view")
            press(panel, "Disarm")
            panel.height = fullHeight
            tryVerify(() => Find.label(panel, "NOSPACE") === null, patience)
            root.said = ""
            bench.session.actions.put("after", "1")
            tryVerify(() => !bench.session.actions.busy, patience)
            compare(root.said, "")
            // Index and backend. Writes of the first test may still come, so the key is named.
            const another = Find.field(panel, "enter a key")
            another.forceActiveFocus()
            another.text = "after"
            keyClick(Qt.Key_Return)
            tryVerify(() => Find.label(panel, "after") !== null, patience)
            tryVerify(() => Find.label(panel, "generation 1") !== null, patience)
            // A revision that is chosen there is chosen in the whole window.
            const chip = Find.first(panel, item => item.chosen !== undefined && item.main > 0)
            chip.forceActiveFocus()
            keyClick(Qt.Key_Return)
            tryVerify(() => chip.selected, patience)
            compare(bench.session.links.revision, chip.main)
        }

        function test_4_aWatchFromACompactedRevision() {
            bench.session.actions.put("load/after", "1")  // what the watch will find
            tryVerify(() => !bench.session.actions.busy, patience)
            const panel = open(watchesComponent)
            Find.field(panel, "key prefix (empty for all keys)").text = "load/"
            Find.field(panel, "start rev.").text = "1"
            press(panel, "Watch")
            tryVerify(() => begins(panel, "The watch on load/… cannot start because"), patience)
            const again = Find.first(panel, item => item.clicked !== undefined && String(item.text).startsWith("From revision "))
            mouseClick(again)
            tryVerify(() => begins(panel, "you · 1 watch"), patience)
            tryVerify(() => Find.label(panel, "history") !== null, patience, "to replay history")
        }
    }
}
