// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.App
import Raftarium.Models
import "find.js" as Find

Item {
    id: root
    width: 260
    height: 1200

    Component {
        id: controlsComponent
        Controls { width: 232; height: 1200; session: bench.session }
    }

    TestCase {
        name: "Controls"
        when: windowShown

        property Item controls

        function cleanup() { Find.reportFailure(this) }
        function init() {
            bench.model(5)
            controls = createTemporaryObject(controlsComponent, root)
            Find.finishLayout(root)
        }
        function does(action, expected) {
            action()
            tryVerify(() => bench.done().length === 1)
            compare(bench.done()[0], expected)
        }

        // What appears by it has its place with the next frame.
        function unfold(text) {
            mouseClick(Find.label(controls, text))
            waitForRendering(controls)
        }

        function test_pace_data() {
            return [{tag: "Classroom"}, {tag: "Paper"}, {tag: "etcd"}]
        }
        function test_pace(data) {
            does(() => mouseClick(Find.label(controls, data.tag)), "pace " + data.tag.toLowerCase())
        }
        function test_paceByKeys() {
            const segment = Find.label(controls, "Paper").parent
            segment.forceActiveFocus()
            verify(segment.activeFocus)
            does(() => keyClick(Qt.Key_Space), "pace paper")
        }
        function test_protocol() {
            does(() => mouseClick(Find.first(controls, item => item.text === "PreVote" && item.checked !== undefined)), "protocol --pre-vote on --check-quorum on")
        }
        // The slider under this name.
        function slider(name) {
            const row = Find.first(controls, item => item.name === name && item.chosen !== undefined)
            return Find.first(row, item => item.visualPosition !== undefined)
        }
        function clickMiddle(item) { mouseClick(item, item.width / 2, item.height / 2) }

        function test_delayOfAllLinks() {
            does(() => clickMiddle(slider("Delay")), "delay * * 1000ms")
        }
        function test_oneLink() {
            unfold("One link")
            mouseClick(Find.label(controls, "n1 → n2"))
            does(() => clickMiddle(slider("Loss")), "drop n1 n2 50%")
            bench.session.faults.showLink("n3", "n4")
            mouseClick(Find.label(controls, "All links"))
            compare(bench.session.faults.from, "")
        }
        function test_holdAll() {
            does(() => mouseClick(Find.button(controls, "Hold")), "hold * *")
        }
        function test_diskOfTheSelectedNode() {
            bench.session.roster.select("n3")
            verify(Find.label(controls, "n3’s disk"))
            does(() => mouseClick(Find.button(controls, "Fail next fsync")), "disk fail n3")
        }
        function test_groupsFoldByKeys() {
            const heading = Find.label(controls, "Cluster").parent
            compare(Find.button(controls, "+ Voter"), null)
            heading.forceActiveFocus()
            keyClick(Qt.Key_Space)
            verify(Find.button(controls, "+ Voter"))
        }
        // In a low window the last group stands at the foot.
        function test_whatIsUnfoldedIsInSight() {
            controls.height = 420
            waitForRendering(controls)
            const heading = Find.label(controls, "Cluster").parent
            heading.forceActiveFocus()
            keyClick(Qt.Key_Space)
            waitForRendering(controls)
            const copy = Find.button(controls, "Fork this cluster"), foot = Find.button(controls, "Draw a partition")
            verify(heading.mapToItem(controls, 0, 0).y >= 0)
            verify(copy.mapToItem(controls, 0, copy.height).y <= foot.mapToItem(controls, 0, 0).y)
        }
        function test_aCopy() {
            unfold("Cluster")
            does(() => mouseClick(Find.button(controls, "Fork this cluster")), "checkpoint " + bench.session.clusterName + "-2")
            tryCompare(bench.session.actions, "copyName", bench.session.clusterName + "-2")
        }
        function test_healAll() {
            does(() => mouseClick(Find.first(controls, item => String(item.text).startsWith("Heal all") && item.clicked !== undefined)), "heal")
        }
        function test_members_data() {
            return [{tag: "+ Voter", does: "add"}, {tag: "+ Learner", does: "add --learner"}]
        }
        function test_members(data) {
            unfold("Cluster")
            does(() => mouseClick(Find.button(controls, data.tag)), data.does)
        }
        function test_partitionTool() {
            let asked = 0
            controls.partitionToolAsked.connect(() => ++asked)
            mouseClick(Find.button(controls, "Draw a partition"))
            compare(asked, 1)
        }
        function test_putCountsOn() {
            const value = Find.field(controls, "value")
            value.text = "7"
            mouseClick(Find.button(controls, "Put"))
            compare(value.text, "8")
        }
        function test_emptyKeyCannotBePut() {
            Find.field(controls, "key").text = ""
            compare(Find.button(controls, "Put").enabled, false)
        }
        function test_recordingCannotBeTouched() {
            bench.recording()
            tryVerify(() => !Find.button(controls, "Draw a partition").enabled)
        }
    }
}
