// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.App
import Raftarium.Models
import "find.js" as Find

// The lights of the safety properties: what was checked, and the evidence when one breaks.
Item {
    id: root
    width: 100
    height: 100

    Component {
        id: windowComponent
        Main { width: 1280; height: 800; content: bench.newContent(); opener: bench.opener }
    }

    TestCase {
        name: "Lights"
        when: windowShown

        property var window

        function cleanup() { Find.reportFailure(this) }
        function init() {
            bench.model(10.5)
            window = createTemporaryObject(windowComponent, root)
            tryVerify(() => window.contentItem.width > 1000)
            Find.finishLayout(all())
        }
        function all() {
            return Find.top(window.contentItem)
        }
        function lights() {
            return Find.first(all(), item => item.objectName === "lights")
        }
        function test_greenSaysWhatWasChecked() {
            verify(!bench.session.invariants.broken)
            mouseClick(lights())
            tryVerify(() => Find.label(all(), "Log matching") !== null)
            verify(Find.beginning(all(), "Entries compared: ") !== null)
            verify(Find.beginning(all(), "Requests checked: ") !== null)
            mouseClick(lights())
            tryVerify(() => Find.label(all(), "Log matching") === null)
        }
        function test_damagedDataIsNotSafe() {
            bench.setStoreDamaged(true)
            tryVerify(() => lights().failing)
            compare(lights().Accessible.name, "Safety checks: Data damaged")
            mouseClick(lights())
            tryVerify(() => Find.label(all(), "A value in n1’s store was damaged on purpose.") !== null)
            bench.setStoreDamaged(false)
            tryVerify(() => !lights().failing)
        }
        function test_dataThatWasNotComparedIsNotSafe() {
            const sentence = "The values were not compared, because hashing needs the root role. "
                + "A wrong value could go unnoticed."
            tryVerify(() => lights().safe)
            bench.setHashingDenied(true)
            tryVerify(() => !lights().safe)
            compare(lights().Accessible.name, "Safety checks: Data not compared")
            verify(!lights().failing)
            mouseClick(lights())
            tryVerify(() => Find.label(all(), sentence) !== null)
            bench.setHashingDenied(false)
            tryVerify(() => lights().safe && Find.label(all(), sentence) === null)
        }
        function test_damagedDataIsShownInEveryWorkspace() {
            for (const name of ["keys", "wal"]) {
                window.workspace = name
                compare(window.workspace, name)
                tryVerify(() => Find.label(all(), "Data damaged") === null && !lights()?.visible)
                bench.setStoreDamaged(true)
                tryVerify(() => Find.label(all(), "Data damaged") !== null)
                compare(Find.first(all(), item => item.keysItem !== undefined).dataVerdict, "Data damaged")
                bench.setStoreDamaged(false)
            }
        }
        function test_redStopsThereWithItsEvidence() {
            compare(bench.session.player.mode, Player.Following)
            bench.twoLeaders()
            verify(bench.session.invariants.broken)
            compare(bench.session.player.mode, Player.Paused)
            tryVerify(() => Find.label(all(), "This rule was violated: A term has at most one leader.") !== null)
            verify(Find.label(all(), "n1 is the leader in term 70.") !== null)
            verify(Find.label(all(), "n2 is the leader in term 70.") !== null)
            compare(bench.session.roster.selected, "n2")
            const later = bench.session.player.clockText
            mouseClick(Find.button(all(), "Go to " + bench.session.invariants.earlierTime))
            compare(bench.session.roster.selected, "n1")
            verify(bench.session.player.clockText !== later)
        }
    }
}
