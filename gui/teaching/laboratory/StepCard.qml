// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This card shows one step of a schedule and its outcome.
import QtQuick
import Raftarium.Laboratory
import Raftarium.Theme

Rectangle {
    id: root

    required property stepRow row
    property bool here: false   // it is on the stage
    property bool ruleEnabled: false  // belongs to the run with the rule
    property bool brief: false  // show only one text: the outcome, once the step has run
    readonly property bool lacks: row.decides && !ruleEnabled && !row.breaks
    readonly property color ink: row.breaks || lacks ? Theme.color.danger : Theme.color.accent
    signal chosen()

    implicitHeight: asked.height + (brief ? 0 : Theme.gapSmall + outcome.height) + 2 * Theme.gap
    radius: Theme.radius
    color: here || activeFocus ? Theme.color.selection : Theme.color.sunken
    border.width: lacks || row.prevented ? 0 : here || row.breaks || row.decides ? 2 : 1
    border.color: row.breaks || row.decides ? ink : here ? Theme.color.text : Theme.color.line
    activeFocusOnTab: true
    Keys.onReturnPressed: if (row.played) chosen()
    Accessible.role: Accessible.Button
    Accessible.name: qsTr("Step %1: %2").arg(row.number).arg(row.action)
    Accessible.description: row.outcome

    DashedFrame {
        anchors.fill: parent
        visible: root.lacks || root.row.prevented
        color: root.lacks ? root.ink : Theme.color.dim
        radius: Theme.radius
        lineWidth: root.lacks ? 2 : 1
    }
    Rectangle {
        id: badge
        x: Theme.gap
        y: Theme.gap
        width: Theme.bodySize * 1.5
        height: width
        radius: width / 2
        color: root.row.played ? root.ink : "transparent"
        border.width: root.row.played ? 0 : 1.5 * Theme.u
        border.color: Theme.color.dim
        TextLabel {
            anchors.centerIn: parent
            text: root.row.number
            isData: true
            color: root.row.played ? Theme.color.panel : Theme.color.dim
            font.weight: Font.Bold
        }
    }
    TextLabel {
        id: asked
        anchors { left: badge.right; right: parent.right; top: parent.top; margins: Theme.gap }
        text: root.brief && root.row.played ? root.row.outcome : root.row.action
        color: !root.row.played ? Theme.color.dim : root.brief && (root.row.breaks || root.row.decides) ? root.ink
            : Theme.color.text
        font.weight: root.brief ? Font.Normal : Font.DemiBold
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
    TextLabel {
        id: outcome
        anchors { left: asked.left; right: asked.right; top: asked.bottom; topMargin: Theme.gapSmall }
        visible: !root.brief
        text: root.row.outcome
        color: root.row.breaks || root.lacks ? root.ink : Theme.color.dim
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
    HoverHandler { id: over }
    Hint { text: root.row.action + "\n" + root.row.outcome; shown: over.hovered && root.row.played }
    TapHandler { enabled: root.row.played; onTapped: root.chosen() }
}
