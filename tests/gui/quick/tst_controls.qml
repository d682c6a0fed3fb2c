// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets
import "find.js" as Find

Item {
    id: root
    width: 260
    height: 1200

    Component {
        id: controlsComponent
        Controls { width: 232; height: 1200; offersWrite: true; session: bench.session }
    }

    Component {
        id: numberComponent
        Field { validator: NumberValidator { IntValidator { bottom: 0; top: 500 } } }
    }

    Component {
        id: panelComponent
        PanelScroll {
            id: panel
            width: 200
            height: 100
            property int clicks
            Item {
                width: parent.width
                height: 300
                TapHandler { onTapped: ++panel.clicks }
            }
        }
    }

    Component {
        id: wrappedComponent
        TextEdit { wrapMode: Text.Wrap; font.family: Theme.sans; font.pixelSize: 20 }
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

        function test_fullWidthDigits() {
            const field = createTemporaryObject(numberComponent, root)
            field.insert(0, "４２")
            compare(field.text, "42")
            verify(field.acceptableInput)
            field.insert(2, "x")
            compare(field.text, "42")
        }

        function test_aClippedPanelShowsItsScrollBar() {
            const panel = createTemporaryObject(panelComponent, root)
            const shownBar = () => Find.first(panel, item => item.minimumSize !== undefined && item.visible
                                                             && item.size < 1 && item.contentItem.opacity > 0)
            tryVerify(() => shownBar() !== null)
            compare(shownBar().height, panel.height)
            panel.height = 400
            tryVerify(() => shownBar() === null)
        }

        function test_aPanelTakesClicksDownToItsEdge() {
            const panel = createTemporaryObject(panelComponent, root)
            waitForRendering(panel)
            mouseClick(panel, 50, panel.height - 3)
            compare(panel.clicks, 1)
        }

        function test_namesAndNumbersStayOnOneLine_data() {
            return ["--data-dir", "worker/1", "3.0", "11–14"].map(name => ({tag: name}))
        }
        function test_namesAndNumbersStayOnOneLine(row) {
            const before = "各行按修订版本排序：2.0、", after = "、4.0。"
            const edit = createTemporaryObject(wrappedComponent, root, {text: LineBreaks.keepNamesWhole(before + row.tag + after)})
            const first = LineBreaks.keepNamesWhole(before).length
            const last = first + LineBreaks.keepNamesWhole(row.tag).length - 1
            for (edit.width = 160; edit.width < 460; edit.width += 2)
                compare(edit.positionToRectangle(last).y, edit.positionToRectangle(first).y, `at a width of ${edit.width}`)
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
            does(() => mouseClick(Find.placed(controls, item => item.text === "PreVote" && item.checked !== undefined)), "protocol --pre-vote on --check-quorum on")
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
            Find.finishLayout(root)
            verify(Find.label(controls, "n3’s disk"))
            does(() => mouseClick(Find.button(controls, "Fail next fsync")), "disk fail n3")
        }
        function test_allDisks() {
            clickMiddle(slider("Extra fsync delay"))
            tryVerify(() => bench.done().length === 5)
            compare(bench.done().sort(), [1, 2, 3, 4, 5].map(node => `disk slow n${node} 1000ms`))
        }
        function lastGroup() {
            return Find.first(controls, item => item.title === "Chaos" && item.unfolded !== undefined)
        }
        function unfoldByKeys(group) {
            Find.label(group, group.title).parent.forceActiveFocus()
            keyClick(Qt.Key_Space)
            waitForRendering(controls)
        }
        function test_groupsFoldByKeys() {
            verify(!lastGroup().unfolded)
            unfoldByKeys(lastGroup())
            verify(lastGroup().unfolded)
        }
        // In a low window the last group stands at the foot.
        function test_whatIsUnfoldedIsInSight() {
            controls.height = 420
            waitForRendering(controls)
            const group = lastGroup()
            unfoldByKeys(group)
            verify(group.mapToItem(controls, 0, 0).y >= 0)
            verify(group.mapToItem(controls, 0, group.height).y <= controls.height)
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
            tryVerify(() => !Find.button(controls, "Hold").enabled)
        }
    }
}
