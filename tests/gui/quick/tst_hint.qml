// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A tooltip exists only while it is shown, and appears where its user asks for it.
import QtQuick
import QtTest
import Raftarium.Theme
import "find.js" as Find

Item {
    id: root
    width: 600
    height: 400

    Item {
        id: owner
        x: 200
        y: 200
        width: 100
        height: 20

        Hint { id: hint; text: "A tooltip"; delay: 0 }
    }

    TestCase {
        name: "Hint"
        when: windowShown

        function popup() { return Find.popupOf(Find.label(Find.top(root), hint.text)) }
        function cleanup() { hint.shown = false }

        function test_position_data() {
            return [
                { tag: "below", above: false, at: size => Qt.point(50 - size.width / 2, 20 + Theme.gapSmall) },
                { tag: "above", above: true, at: size => Qt.point(50 - size.width / 2, -size.height - Theme.gapSmall) },
                { tag: "placed", above: false, place: width => Qt.point(-width, 7),
                  at: size => Qt.point(-size.width, 7) }
            ]
        }
        function test_position(row) {
            hint.above = row.above
            hint.place = row.place
            compare(hint.item, null)
            hint.shown = true
            tryVerify(() => popup() !== null)
            tryVerify(() => {
                const actual = popup().mapToItem(owner, 0, 0)
                const expected = row.at(popup())
                return Math.abs(actual.x - expected.x) <= 1 && Math.abs(actual.y - expected.y) <= 1
            })
            hint.shown = false
            tryVerify(() => popup() === null)
        }
        function test_waitsForItsDelay() {
            hint.delay = 600000
            hint.shown = true
            verify(!hint.item.visible)
            hint.delay = 0
        }
    }
}
