// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The page of all keys.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

T.Popup {
    id: root
    objectName: "keySheet"

    parent: T.Overlay.overlay
    // In Qt 6.4 the overlay may still have an earlier size of the window.
    x: Math.round((parent.Window.width - width) / 2)
    y: Math.round((parent.Window.height - height) / 2)
    modal: true
    focus: true
    padding: Theme.gapLarge * 1.5
    // This popup does not take its size from its content by itself.
    implicitWidth: contentItem.implicitWidth + leftPadding + rightPadding
    implicitHeight: contentItem.implicitHeight + topPadding + bottomPadding
    T.Overlay.modal: Rectangle { color: Theme.color.scrim }
    background: Card {}
    onOpened: sheet.forceLayout()  // its rows exist only while it is visible

    // As it is printed, what it does, and the sequences themselves: a test compares them with those of the window.
    readonly property var groups: [
        {name: "Time", title: qsTr("Time"), keys: [
            [qsTr("Space"), qsTr("Pause or run"), "Space"],
            ["←  →", qsTr("Previous or next caption; → steps a paused cluster"), "Left", "Right"],
            ["S", qsTr("Replay slowly"), "S"],
            [qsTr("Shift + ←  →"), qsTr("Previous or next message"), "Shift+Left", "Shift+Right"],
            ["[  ]", qsTr("Slower or faster"), "[", "]"],
            ["L", qsTr("Go to now"), "L"],
            ["M", qsTr("Add a named bookmark"), "M"],
            [qsTr("Page ↑ ↓"), qsTr("Previous or next lesson step (also ← →)"), "PgUp", "PgDown"],
            ["A … D  ↑  ↓", qsTr("Choose an answer in a lesson"), "A", "B", "C", "D", "Up", "Down"]]},
        {name: "Cluster", title: qsTr("Cluster"), keys: [
            ["1 … 9", qsTr("Select a node"), "1", "2", "3", "4", "5", "6", "7", "8", "9"],
            ["Shift + W  R  T", qsTr("Write, read or watch a key"), "Shift+W", "Shift+R", "Shift+T"],
            ["K", qsTr("Kill the selected node"), "K"],
            ["W", qsTr("Explain the selection"), "W"],
            ["P", qsTr("Draw a partition"), "P"],
            ["H", qsTr("Heal all links"), "H"]]},
        {name: "Window", title: qsTr("Window"), keys: [
            ["V", qsTr("Next view"), "V"],
            ["Shift + V", qsTr("Previous view"), "Shift+V"],
            ["F", qsTr("Hide panels"), "F"],
            ["G", qsTr("Filter messages in the ring view"), "G"],
            ["C", qsTr("Faults"), "C"],
            ["I", qsTr("Inspector"), "I"],
            ["X", qsTr("Expand the inspector"), "X"],
            ["B", qsTr("Show two tabs side by side"), "B"],
            [qsTr("Ctrl + Page ↑ ↓"), Platform.inBrowser ? qsTr("Switch browser tabs; click the app’s tabs instead") : qsTr("Previous or next tab"), "Ctrl+PgUp", "Ctrl+PgDown"],
            ["E", qsTr("Event feed"), "E"],
            ["D", qsTr("Timeline lanes"), "D"]]},
        {name: "Workspaces", title: qsTr("Workspaces"), keys: [
            ["Ctrl + 1  2  3", qsTr("Cluster, Keys or WAL"), "Ctrl+1", "Ctrl+2", "Ctrl+3"],
            ["F6", qsTr("Next pane"), "F6"],
            ["Ctrl + F", qsTr("Search keys or filter records"), "Ctrl+F"],
            ["Ctrl + G", qsTr("Go to a revision or index"), "Ctrl+G"],
            ["F7", qsTr("Next change (Shift: previous)"), "F7", "Shift+F7"],
            [qsTr("Backspace"), qsTr("Close the key, or go up one level"), "Backspace"],
            ["Alt + ←", qsTr("Return from a cross-link"), "Alt+Left"]]},
        {name: "Look", title: qsTr("Appearance"), keys: [
            ["T", qsTr("Switch theme"), "T"],
            ["R", qsTr("Reduce motion"), "R"],
            [qsTr("Ctrl + +  −  0"), qsTr("Zoom in, out or reset"), "Ctrl++", "Ctrl+=", "Ctrl+-", "Ctrl+0"],
            [qsTr("Escape"), qsTr("Leave a field, cancel a tool or clear the selection"), "Escape"]]},
        {name: "Help", title: qsTr("Help"), keys: [
            ["Ctrl + K", qsTr("Search for a command"), "Ctrl+K"],
            ["Ctrl + O", qsTr("Open a cluster, file or folder"), "Ctrl+O"],
            ["F1", qsTr("Explain the term under the pointer"), "F1"],
            ["Shift + F1", qsTr("Open the guide"), "Shift+F1"],
            ["F5", Platform.inBrowser ? qsTr("Reload the page; the session continues") : qsTr("Presenter mode"), "F5"],
            ["?", qsTr("Show these shortcuts"), "?", "Shift+?"],
            ["Ctrl + Q", qsTr("Quit"), "Ctrl+Q"]]}
    ]
    // Three columns where the window is wide enough for them, else two; in a small window all of it gets smaller.
    readonly property bool wide: parent !== null && parent.Window.width > 88 * Theme.bodySize
    readonly property var columns: wide ? [["Time", "Help"], ["Window", "Look"], ["Cluster", "Workspaces"]]
                                        : [["Time", "Cluster", "Help"], ["Window", "Workspaces", "Look"]]
    readonly property real room: parent === null ? 0 : parent.Window.height - 2 * Theme.gap - topPadding - bottomPadding
    contentItem: Item {
        implicitWidth: sheet.width * sheet.scale
        implicitHeight: sheet.height * sheet.scale
        Row {
            id: sheet
            spacing: 2 * Theme.gapLarge
            scale: Math.min(1, root.room / height, (root.room > 0 ? root.parent.Window.width - 2 * Theme.gap - 2 * root.padding : width) / width)
            transformOrigin: Item.TopLeft
            Repeater {
                model: root.visible ? root.columns : []
                Column {
                    id: column
                    required property var modelData
                    spacing: Theme.gapLarge
                    Repeater {
                        model: column.modelData.map(name => root.groups.find(one => one.name === name))
                        Column {
                            id: group
                            required property var modelData
                            spacing: Theme.gapSmall
                            TextLabel { text: group.modelData.title; font.pixelSize: Theme.titleSize; font.weight: Font.DemiBold; bottomPadding: Theme.gapSmall }
                            Repeater {
                                model: group.modelData.keys
                                Row {
                                    id: line
                                    required property var modelData
                                    spacing: Theme.gap
                                    TextLabel { width: 9.2 * Theme.bodySize; text: line.modelData[0]; isData: !/[a-z]{2}/.test(text.replace(/Ctrl|Shift|Alt/, "")); fixed: true; color: Theme.color.accent }
                                    TextLabel { width: 17 * Theme.bodySize; text: line.modelData[1]; wrapMode: Text.Wrap }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}
