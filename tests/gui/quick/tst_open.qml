// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import QtTest
import Raftarium.App
import Raftarium.Files
import Raftarium.Theme
import "find.js" as Find

// These tests check that one dialog opens everything, works by keyboard alone, and keeps its input after a failure.
Item {
    id: root
    width: 100
    height: 100

    Component {
        id: windowComponent
        Main { width: 1280; height: 720; content: bench.newContent(); opener: bench.opener }
    }
    SignalSpy { id: made; target: bench.opener; signalName: "makeAsked" }
    SignalSpy { id: connected; target: bench.opener; signalName: "connectRequested" }

    TestCase {
        name: "Open"
        when: windowShown

        property var window

        function cleanup() { Find.reportFailure(this) }
        function init() {
            bench.model(10.5)
            window = createTemporaryObject(windowComponent, root)
            tryVerify(() => window.contentItem.width > 1000)
            window.requestActivate()
            tryVerify(() => window.active)
            made.clear()
            connected.clear()
        }
        function all() { return Find.top(window.contentItem) }
        function shown(text) { return Find.label(all(), text) !== null }
        function primary() {
            return Find.first(all(), item => item.primary === true && item.clicked !== undefined
                && ["Create", "Open", "Connect"].includes(item.text))
        }

        function test_aNewClusterByKeyboard() {
            keyClick(Qt.Key_O, Qt.ControlModifier)
            tryVerify(() => Find.field(all(), "file or folder") !== null
                && Find.field(all(), "file or folder").activeFocus)
            // Go back to the list of kinds and up to the first kind.
            let steps = 0
            while (!(window.activeFocusItem.stepped !== undefined) && ++steps < 12)
                keyClick(Qt.Key_Backtab)
            verify(steps < 12)
            keyClick(Qt.Key_Up)
            keyClick(Qt.Key_Up)
            tryVerify(() => Find.field(all(), "name") !== null)
            for (steps = 0; !Find.field(all(), "name").activeFocus && steps < 12; ++steps)
                keyClick(Qt.Key_Tab)
            verify(steps < 12)
            keyClick(Qt.Key_A, Qt.ControlModifier)
            for (const letter of "lab")
                keyClick(letter)
            keyClick(Qt.Key_Return)
            compare(made.count, 1)
            compare(made.signalArguments[0][0].name, "lab")
            keyClick(Qt.Key_Escape)
            tryVerify(() => !shown("New cluster"))
        }
        function test_theDialogFits() {
            keyClick(Qt.Key_O, Qt.ControlModifier)
            tryVerify(() => shown("New cluster"))
            for (const kind of ["New cluster", "Saved cluster", "File or folder", "Running etcd"]) {
                mouseClick(Find.label(all(), kind))
                const button = primary()
                verify(button !== null, kind)
                const corner = button.mapToItem(all(), button.width, button.height)
                verify(corner.x < 1280 && corner.y < 720, kind)
            }
        }
        function test_whatWasTypedStays() {
            keyClick(Qt.Key_O, Qt.ControlModifier)
            tryVerify(() => shown("Running etcd"))
            mouseClick(Find.label(all(), "Running etcd"))
            const address = () => Find.field(all(), "10.0.0.5:2379")
            tryVerify(() => address() !== null)
            verify(!primary().enabled)
            address().text = "127.0.0.1:1/"
            address().textEdited()
            address().forceActiveFocus()
            tryVerify(() => primary().enabled)
            keyClick(Qt.Key_Return)
            compare(connected.count, 1)
            bench.opener.unknownFound("/nowhere/x")
            tryVerify(() => Find.field(all(), "file or folder") !== null)
            compare(Find.field(all(), "file or folder").text, "/nowhere/x")
            mouseClick(Find.label(all(), "Running etcd"))
            compare(address().text, "127.0.0.1:1/")
            bench.opener.remoteForm.address = ""  // the form outlives the window
        }
        function test_aSnapshotBecomesACluster() {
            bench.opener.snapshotFound("/backup/all.db")
            tryVerify(() => Find.first(all(), item => item.text === "/backup/all.db"
                && item.selectByMouse !== undefined) !== null)
            verify(shown("From snapshot"))
        }
        function test_thePaletteOpens() {
            keyClick(Qt.Key_K, Qt.ControlModifier)
            tryVerify(() => shown("A running etcd…")
                || Find.first(all(), item => item.objectName === "commandSearch") !== null)
            for (const letter of "running etcd")
                keyClick(letter)
            keyClick(Qt.Key_Return)
            tryVerify(() => Find.field(all(), "10.0.0.5:2379") !== null)
        }
    }
}
