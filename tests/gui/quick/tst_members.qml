// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Models
import Raftarium.Panels
import "find.js" as Find

// A learner joins three real members, is refused a vote, gets it when it is ready, moves, and leaves.
Item {
    id: root
    width: 520
    height: 1000

    Timer { running: true; repeat: true; interval: 16; onTriggered: if (bench.session) bench.session.advance(0.016) }

    Component { id: membersComponent; MembersPanel { width: 520; height: 1000; session: bench.session } }
    Component { id: securityComponent; SecurityPanel { width: 520; height: 1000; session: bench.session } }

    TestCase {
        name: "Members"
        when: windowShown

        readonly property int patience: 60000
        property Item panel

        function cleanup() { Find.reportFailure(this) }
        function initTestCase() {
            verify(bench.nodeProgramIsBuilt(), "raftarium-node is not built")
            verify(bench.real(3))
            tryVerify(() => bench.session.phase === Session.Live && bench.session.summary.leaderName.length > 0, patience)
            panel = membersComponent.createObject(root)  // for all tests
        }
        function cleanupTestCase() {
            if (panel)
                panel.destroy()
            bench.close()
        }

        function press(text) {
            tryVerify(() => { const found = Find.button(panel, text); return found !== null && found.enabled }, patience, text)
            mouseClick(Find.button(panel, text))
        }
        function says(text) { tryVerify(() => Find.label(panel, text) !== null, patience, text) }

        function test_1_aLearnerJoins() {
            says("3 voting members")
            says("3 up (quorum: 2)")
            press("Add a learner")
            says("learner (non-voting)")
            tryVerify(() => Find.beginning(panel, "Only one learner is allowed at a time. Promote n4 first") !== null, patience)
            verify(!Find.button(panel, "Add a learner").enabled)
        }
        function test_2_itIsRefusedAVoteWhileItLacksTheLog() {
            tryVerify(() => Find.label(panel, "n4 can be promoted") !== null, patience)
            bench.session.actions.node(Actions.Pause, "n4")
            says("frozen")
            for (let i = 0; i < 40; ++i)
                bench.session.actions.put("key", String(i))
            says("n4 is catching up")
            tryVerify(() => !bench.session.actions.busy, patience)
            press("Promote now")
            says("n4 cannot be promoted yet")
            says("etcdserver: can only promote a learner member which is in sync with leader")
            verify(Find.beginning(panel, "The learner has ") !== null, "and why in words")
        }
        function test_3_itGetsItsVoteWhenItIsReady() {
            press("Promote n4 when ready")
            says("Waiting for the learner to catch up.")
            press("Cancel")
            press("Promote n4 when ready")
            bench.session.actions.node(Actions.Resume, "n4")
            says("4 voting members")
            tryVerify(() => Find.label(panel, "learner (non-voting)") === null, patience)
        }
        function test_4_itMovesToAnotherPort() {
            const url = () => Find.first(panel, item => item.name === "n4" && item.row !== undefined).row.peerUrl
            const before = url()
            verify(before.startsWith("http://127.0.0.1:"))
            Find.first(panel, item => item.name === "n4" && item.moveAsked !== undefined).moveAsked("n4")
            tryVerify(() => Find.button(Find.top(panel), "Change") !== null, patience)
            mouseClick(Find.button(Find.top(panel), "Change"))
            tryVerify(() => url() !== before, patience)
            tryVerify(() => !bench.session.actions.busy, patience)
            says("4 up (quorum: 3)")
        }
        function test_5_itLeaves() {
            Find.first(panel, item => item.name === "n4" && item.removeAsked !== undefined).removeAsked("n4")
            tryVerify(() => Find.button(Find.top(panel), "Remove") !== null, patience)
            mouseClick(Find.button(Find.top(panel), "Remove"))
            says("3 voting members")
            tryVerify(() => Find.label(panel, "n4") === null, patience)
        }
        function test_6_whatIsOpenIsSaid() {
            // The Members tab has it in short, and leads there.
            tryVerify(() => Find.label(panel, "no certificate required") !== null, patience)
            let asked = ""
            bench.session.selection.tabAsked.connect(tab => asked = tab)
            mouseClick(Find.button(panel, "Security ›"))
            compare(asked, "security")
            const security = createTemporaryObject(securityComponent, root)
            tryVerify(() => Find.label(security, "No authentication") !== null, patience)
            verify(Find.label(security, "No TLS flags are set.") !== null)
        }
    }
}
