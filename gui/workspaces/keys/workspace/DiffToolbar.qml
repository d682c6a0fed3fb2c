// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiffToolbar names the compared versions, steps through the changes and chooses the format.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property KeyHistory history
    required property ValueLines lines
    property bool byPath: false
    readonly property bool compares: history.a > 0
    readonly property bool narrow: width < 36 * Theme.smallSize
    signal byPathToggled()
    signal changeRequested(backward: bool)

    implicitHeight: grid.implicitHeight + 2 * grid.y

    component Revision: TextLabel {
        isData: true
        fixed: true
        font.pixelSize: Theme.smallSize
    }

    GridLayout {
        id: grid
        x: 1.5 * Theme.gap
        y: Theme.gap - 2
        width: root.width - x - Theme.gapSmall
        columns: root.narrow ? 1 : 2
        rowSpacing: 0

        RowLayout {
            spacing: Theme.gapSmall + 1

            SideBadge {
                side: root.compares ? "A" : ""
            }
            Revision {
                visible: root.compares
                text: `${root.history.a} →`
            }
            SideBadge {
                side: root.history.b > 0 ? "B" : ""
            }
            Revision {
                text: root.history.b > 0 ? String(root.history.b) : ""
            }
            TextLabel {
                Layout.fillWidth: true
                Layout.maximumWidth: Math.ceil(implicitWidth)
                leftPadding: Theme.gapSmall
                text: root.lines.loading ? qsTr("Loading…")
                    : root.history.b === 0 || root.lines.concealed || root.lines.error.length > 0 ? ""
                    : !root.compares ? qsTr("%Ln bytes", "", root.lines.bytes)
                    : root.lines.same ? qsTr("Same value") : qsTr("%Ln changes", "", root.lines.changeCount)
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            Repeater {
                model: root.compares ? [true, false] : []

                IconButton {
                    required property bool modelData

                    size: 0.75 * Theme.controlHeight
                    text: modelData ? "↑" : "↓"
                    hint: modelData ? qsTr("Previous change (Shift+F7)") : qsTr("Next change (F7)")
                    enabled: root.lines.changeCount > 0
                    onClicked: root.changeRequested(modelData)
                }
            }
            Item {
                Layout.fillWidth: true
            }
        }
        RowLayout {
            Layout.fillWidth: root.narrow
            spacing: Theme.gapSmall

            FormatSelector {
                Layout.fillWidth: root.narrow
                Layout.preferredWidth: Math.min(20 * Theme.smallSize, root.width * 0.45)
                lines: root.lines
            }
            IconButton {
                id: more
                text: "⋯"
                hint: qsTr("Diff options")
                onClicked: menu.popup(more, more.width - menu.width, more.height)
            }
        }
    }
    PopupMenu {
        id: menu

        MenuEntry {
            text: qsTr("Compare with previous")
            ticked: root.history.comparesWithPrevious
            onTriggered: root.history.comparesWithPrevious = !root.history.comparesWithPrevious
        }
        MenuEntry {
            text: qsTr("List changes by path")
            ticked: root.byPath
            enabled: root.lines.structured
            onTriggered: root.byPathToggled()
        }
        MenuEntry {
            text: qsTr("Show as escaped text")
            ticked: root.lines.shownForm === ValueLines.Escaped
            onTriggered: root.lines.form = ticked ? ValueLines.Text : ValueLines.Escaped
        }
        MenuEntry {
            text: qsTr("Expand all folds")
            onTriggered: root.lines.expandAll()
        }
        MenuEntry {
            text: qsTr("Copy the value")
            enabled: root.history.b > 0 && (!root.lines.secret || root.lines.revealed)
            onTriggered: root.lines.copy()
        }
    }
}
