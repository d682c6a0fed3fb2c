// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.Models
import Raftarium.Timeline
import Raftarium.Widgets
import "find.js" as Find

Item {
    id: root
    width: 1100
    height: 240

    Component {
        id: timelineComponent
        Timeline {
            width: 1100
            height: 240
            session: bench.session
            feedCommand: Command { name: "events"; title: "Events"; group: ({when: true}) }
            lanesCommand: feedCommand
        }
    }

    TestCase {
        name: "Timeline"
        when: windowShown

        property Item timeline
        property Item tape

        function cleanup() { Find.reportFailure(this) }
        function init() {
            bench.model(10.5)
            timeline = createTemporaryObject(timelineComponent, root)
            tape = Find.first(timeline, item => item.scrubTo !== undefined)
            verify(tape !== null)
            bench.pass(0.016)
        }

        function hinted(hint) {
            return Find.first(timeline, item => String(item.hint).startsWith(hint))
        }

        function test_threeStates() {
            verify(Find.label(timeline, "running") !== null)
            mouseClick(hinted("Pause the view"))
            compare(bench.session.player.mode, Player.Paused)
            verify(Find.label(timeline, "view paused") !== null)
            bench.pass(2)
            verify(Find.button(timeline, "Go to now") !== null)
            mouseClick(hinted("Play (Space)"))
            compare(bench.session.player.mode, Player.Playing)
            verify(Find.label(timeline, "in the past") !== null)
            mouseClick(Find.button(timeline, "Go to now"))
            compare(bench.session.player.mode, Player.Following)
            compare(Find.button(timeline, "Go to now"), null)
        }

        function test_scrub() {
            mouseClick(tape, tape.width * 0.4, tape.height * 0.4)
            compare(bench.session.player.mode, Player.Paused)
            verify(bench.session.player.past)
            fuzzyCompare(tape.playheadX(), tape.width * 0.4, 3)
            const before = bench.session.player.clockText
            mousePress(tape, tape.width * 0.4, tape.height * 0.4)
            mouseMove(tape, tape.width * 0.6, tape.height * 0.4)
            mouseRelease(tape, tape.width * 0.6, tape.height * 0.4)
            verify(bench.session.player.clockText > before)
        }

        function test_steps() {
            bench.session.player.step(-1, false)
            compare(bench.session.player.mode, Player.Paused)
            const before = bench.session.player.clockText
            bench.session.player.step(-1, false)
            const earlier = bench.session.player.clockText
            verify(earlier < before)
            timeline.commands.forwardRequested.connect(() => bench.session.player.step(1, false))
            mouseClick(Find.button(timeline, "Step ›"))
            compare(bench.session.player.clockText, before)
        }

        function test_speedIsLogarithmic() {
            const dial = Find.first(timeline, item => item.visualPosition !== undefined)
            verify(dial !== null)
            mouseClick(dial, dial.width * 3 / 7, dial.height / 2)
            fuzzyCompare(bench.session.player.speed, 0.04, 0.001)
            compare(bench.session.player.mode, Player.Playing)
            mouseClick(dial, 1, dial.height / 2)
            fuzzyCompare(bench.session.player.speed, 0.001, 0.0005)
            mouseClick(dial, dial.width - 1, dial.height / 2)
            compare(bench.session.player.speed, 1)
        }

        function inView() {
            return tape.playheadX() >= 0 && tape.playheadX() <= tape.width
        }
        function sign() {
            return Find.first(timeline, item => item.before !== undefined)
        }

        function test_goLiveBringsTheAxisBack() {
            mouseClick(tape, tape.width * 0.4, tape.height * 0.4)
            compare(bench.session.player.mode, Player.Paused)
            for (let i = 0; i < 100; ++i)
                bench.pass(1)
            verify(inView())
            bench.session.player.follow()
            for (let i = 0; i < 100; ++i)
                bench.pass(0.016)
            verify(bench.session.player.mode === Player.Following && inView(), tape.playheadX())
            bench.pass(60)
            bench.pass(0.016)
            verify(inView(), "the axis goes on with the edge")
            compare(sign(), null)
        }
        function test_playedUpToTheEdge() {
            mouseClick(tape, tape.width * 0.4, tape.height * 0.4)
            bench.session.player.togglePlay()
            bench.pass(0)
            // The clock stands while the playhead catches up.
            for (let i = 0; i < 2000 && bench.session.player.mode !== Player.Following; ++i)
                bench.session.advance(0.05)
            compare(bench.session.player.mode, Player.Following)
            for (let i = 0; i < 120; ++i) {
                bench.pass(1)
                verify(inView(), tape.playheadX())
            }
        }
        function test_smallMapLeavesASign() {
            for (let i = 0; i < 200; ++i)
                bench.pass(1)
            mouseClick(tape, tape.width * 0.1, tape.height - 3)
            bench.pass(0.016)
            verify(!inView())
            verify(sign() !== null)
            verify(!sign().before)
            compare(bench.session.player.mode, Player.Following, "only the view was moved")
            mouseClick(sign())
            bench.pass(0.016)
            verify(inView())
            compare(sign(), null)
        }
        function test_draggedBeyondTheEdge() {
            for (let i = 0; i < 100; ++i)
                bench.pass(1)
            mousePress(tape, tape.width * 0.5, tape.height * 0.4)
            mouseMove(tape, 2, tape.height * 0.4)
            tryVerify(() => bench.session.player.clockText < "00:10", 20000)  // the view goes along
            mouseRelease(tape, 2, tape.height * 0.4)
            verify(inView())
        }

        function test_lanesAndTerms() {
            for (const name of ["n1", "n2", "n3", "n4", "n5"])
                verify(Find.label(timeline, name) !== null, name)
            verify(tape.termLabels.rowCount() >= 2)
            verify(tape.timeLabels.rowCount() >= 3)
            mouseClick(Find.label(timeline, "n4"))
            compare(bench.session.roster.selected, "n4")
        }

        function test_thinWhenThereIsNoHeight() {
            for (const width of [480, 700, 1100])
                for (const room of [120, 300]) {
                    timeline.width = width
                    timeline.room = room
                    timeline.height = timeline.implicitHeight
                    const height = timeline.height
                    bench.pass(0.016)
                    const live = Find.button(timeline, "Lanes")
                    const place = live.mapToItem(timeline, 0, 0)
                    verify(place.x + live.width <= width && place.y >= 0 && place.y + live.height <= height, width)
                    verify(tape.width > 100 && tape.mapToItem(timeline, tape.width, 0).x <= width, width)
                    compare(Find.label(timeline, "n1") !== null, room > 200)
                    verify(height <= room)
                    // What stands beside one another in the first row.
                    const row = [hinted("Pause"), Find.first(timeline, item => item.speeds !== undefined),
                                 Find.first(timeline, item => item.follows !== undefined)]
                    for (let i = 1; i < row.length; ++i)
                        verify(row[i - 1].mapToItem(timeline, row[i - 1].width, 0).x <= row[i].mapToItem(timeline, 0, 0).x, width)
                }
        }

        function test_axes() {
            mouseClick(Find.button(timeline, "By index"))
            verify(Find.beginning(timeline, "index ") !== null)
            mouseClick(tape, tape.width * 0.5, tape.height * 0.4)
            fuzzyCompare(tape.playheadX(), tape.width * 0.5, 3)
            mouseClick(Find.button(timeline, "By index"))
            compare(Find.beginning(timeline, "index "), null)
            verify(inView())
        }

        function test_marks() {
            mouseClick(tape, tape.width * 0.3, tape.height * 0.4)
            timeline.commands.named("bookmark").trigger("")
            const field = Find.field(timeline, "Bookmark name")
            compare(field.text, "Bookmark 1")
            keyClick("x")
            keyClick(Qt.Key_Return)
            compare(bench.session.marks.count, 1)
            bench.pass(0.016)
            const at = bench.session.player.time
            mouseClick(tape, tape.width * 0.7, tape.height * 0.4)
            bench.pass(0.016)
            mouseClick(Find.label(timeline, "x"))
            compare(bench.session.player.time, at)
            mouseClick(Find.label(timeline, "x"))
            keyClick(Qt.Key_Delete)
            keyClick(Qt.Key_Return)
            compare(bench.session.marks.count, 0)
        }

        function test_wheelZooms() {
            const before = tape.timeLabels.rowCount()
            const first = Find.first(timeline, item => item.textAt !== undefined).textAt(0, 0)
            mouseWheel(tape, tape.width - 5, tape.height * 0.4, 0, 600)
            verify(tape.textAt(0, 0) > first, "closer: the left edge is later")
            mouseClick(Find.button(timeline, "Fit all"))
            compare(tape.textAt(0, 0).substring(0, 5), "00:00")
        }
    }
}
