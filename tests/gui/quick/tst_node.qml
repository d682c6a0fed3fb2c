// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Models
import Raftarium.Panels
import "find.js" as Find

Item {
    id: root
    width: 420
    height: 640

    Component {
        id: panelComponent
        NodePanel { width: 420; height: 640; session: bench.session }
    }

    TestCase {
        name: "NodePanel"
        when: windowShown

        property Item panel

        function cleanup() { Find.reportFailure(this) }
        function init() {
            bench.model(5)
            panel = createTemporaryObject(panelComponent, root)
            Find.finishLayout(root)
        }
        function says(text) { tryVerify(() => Find.beginning(panel, text) !== null, 5000, text) }

        function test_followsTheSelection() {
            const leader = bench.session.summary.leaderName
            const other = bench.session.roster.names.find(name => name !== leader)
            bench.session.roster.select(other)
            says("Follower in term ")
            verify(Find.label(panel, "last contact") !== null)
            verify(Find.label(panel, leader) !== null, "whom it follows")
            bench.session.roster.select(leader)
            says("Leader of term ")
            says("replicate")
            for (const text of ["Match", "Next", "In flight", "on disk", "committed", "applied"])
                verify(Find.label(panel, text) !== null, text)
            verify(Find.label(panel, "last contact") === null)
        }
        function test_followsThePlayhead() {
            const leader = bench.session.summary.leaderName
            bench.session.roster.select(leader)
            says("Leader of term ")
            bench.session.player.step(-1, false)
            for (let i = 0; i < 400 && bench.session.summary.leaderName === leader; ++i)
                bench.session.player.step(-1, false)
            verify(bench.session.summary.leaderName !== leader)
            tryVerify(() => Find.beginning(panel, "Leader of term ") === null)
        }
        function test_aStoppedOneKeepsWhatIsOnItsDisk() {
            const leader = bench.session.summary.leaderName
            bench.model(7)  // killed a second ago
            bench.session.roster.select(leader)
            says("Killed")
            tryVerify(() => Find.label(panel, "–") !== null, 5000, "what only its memory knew")
            verify(Find.label(panel, "last contact") === null)
        }
        function test_itsMenuActs() {
            const follower = bench.session.roster.names.find(name => name !== bench.session.summary.leaderName)
            bench.session.roster.select(follower)
            says("Follower in term ")
            mouseClick(Find.button(panel, "Actions ▾"))
            let kill = null
            tryVerify(() => (kill = Find.button(Find.top(panel), "Kill (SIGKILL)")) !== null && kill.menu.height > 3 * kill.height)
            mouseClick(kill)
            tryVerify(() => bench.done().includes("kill " + follower))
        }
    }
}
