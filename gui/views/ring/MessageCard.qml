// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Tells of one message or log entry (stage_card.h). A message that is held, or in flight in a pause or in the past,
// can be delivered, dropped or duplicated with one click.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    required property var card
    readonly property bool held: card.held ?? false
    readonly property bool resolvable: card.resolvable ?? false
    readonly property bool flat: card.flat ?? false
    readonly property bool docked: card.docked ?? false
    readonly property bool oneButtonRow: flat || docked
    property bool canAct: true
    property bool inside: false
    signal resolved(string how)

    visible: card.heading !== undefined
    onCardChanged: if (!resolvable || docked) inside = false
    height: card.height ?? column.height + 1.5 * Theme.gapLarge
    color: Theme.color.panel
    radius: Theme.radius
    border.width: 1.5
    border.color: held ? Theme.color.warning : Theme.color.strongLine
    Accessible.role: Accessible.Grouping
    Accessible.name: card.heading ?? ""

    MouseArea { anchors.fill: parent }  // a click on the card is none on the stage

    Column {
        id: column
        x: Theme.gapLarge * 0.75
        y: x
        width: parent.width - 2 * x
        spacing: root.docked ? 0 : Theme.gapSmall

        Row {
            TextLabel {
                width: column.width - (verdict.visible ? verdict.width : 0)
                height: root.card.rowHeight ?? implicitHeight
                text: root.card.heading ?? ""
                color: root.held ? Theme.color.warning : Theme.color.text
                font.weight: Font.DemiBold
            }
            TextLabel {
                id: verdict
                objectName: "messageVerdict"
                visible: text.length > 0
                height: root.card.rowHeight ?? 0
                text: root.card.verdict ?? ""
                color: root.card.accepted ? Theme.color.accent : Theme.color.danger
                font.weight: Font.DemiBold
            }
        }
        Repeater {
            model: root.flat ? (root.card.summary ? [root.card.summary] : []) : root.inside ? root.card.inside : root.card.lines ?? []
            TextLabel {
                required property int index
                required property string modelData
                width: column.width
                height: root.card.rowHeight ?? implicitHeight
                text: modelData
                isData: !root.inside && !root.flat && index < (root.card.entries ?? 0)
                fixed: isData
                quiet: !isData
            }
        }
        Repeater {
            model: root.card.checks ?? []
            Row {
                id: check
                required property var modelData
                readonly property bool passed: modelData.outcome === "passed"
                readonly property color ink: passed ? Theme.color.accent : modelData.outcome === "waits" ? Theme.color.warning : Theme.color.danger
                height: root.card.rowHeight ?? 0

                TextLabel { id: mark; width: 1.5 * Theme.bodySize; height: check.height; text: check.passed ? "✓" : "✕"; isData: true; color: check.ink }
                TextLabel {
                    width: column.width - mark.width - detail.width
                    height: check.height
                    text: check.modelData.question
                    font.weight: check.passed ? Font.Normal : Font.DemiBold
                }
                TextLabel { id: detail; height: check.height; text: check.modelData.detail; color: check.passed ? Theme.color.dim : check.ink }
            }
        }
        Item {  // a docked card's buttons stay in one place, whatever the message
            readonly property real rows: 1 + (root.card.lines?.length ?? 0) + (root.card.checks?.length ?? 0)
            width: 1
            height: root.docked ? root.height - 2 * column.y - rows * (root.card.rowHeight ?? 0) - buttons.height : Theme.gapSmall
            visible: buttons.visible && !root.flat
        }
        Grid {
            id: buttons
            visible: root.resolvable && root.canAct
            columns: root.oneButtonRow ? 3 : 2
            spacing: Theme.gap * 0.75
            readonly property real half: (column.width - (columns - 1) * spacing) / columns
            PushButton { width: parent.half; text: qsTr("Deliver"); primary: true; onClicked: root.resolved("deliver") }
            PushButton { width: parent.half; text: qsTr("Drop"); onClicked: root.resolved("drop") }
            PushButton { width: parent.half; text: qsTr("Duplicate"); onClicked: root.resolved("duplicate") }
            PushButton { visible: !root.oneButtonRow; width: parent.half; text: qsTr("Inspect"); checkable: true; checked: root.inside; onClicked: root.inside = !root.inside }
        }
        TextLabel {
            visible: (root.card.more ?? 0) > 0 && !root.oneButtonRow
            width: parent.width
            text: qsTr("%1 more held").arg(root.card.more ?? 0)
            quiet: true
        }
    }
}
