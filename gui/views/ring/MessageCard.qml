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
    property bool canAct: true
    property bool inside: false
    signal resolved(string how)

    visible: card.heading !== undefined
    onCardChanged: if (!resolvable) inside = false
    height: column.height + 1.5 * Theme.gapLarge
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
        spacing: Theme.gapSmall

        TextLabel {
            width: parent.width
            text: root.card.heading ?? ""
            color: root.held ? Theme.color.warning : Theme.color.text
            font.weight: Font.DemiBold
        }
        Repeater {
            model: root.flat ? [] : root.inside ? root.card.inside : root.card.lines ?? []
            TextLabel {
                required property int index
                required property string modelData
                width: column.width
                text: modelData
                isData: !root.inside && index < root.card.entries
                fixed: isData
                quiet: !isData
            }
        }
        Item { width: 1; height: Theme.gapSmall; visible: buttons.visible && !root.flat }
        Grid {
            id: buttons
            visible: root.resolvable && root.canAct
            columns: root.flat ? 3 : 2
            spacing: Theme.gap * 0.75
            readonly property real half: (column.width - (columns - 1) * spacing) / columns
            PushButton { width: parent.half; text: qsTr("Deliver"); primary: true; onClicked: root.resolved("deliver") }
            PushButton { width: parent.half; text: qsTr("Drop"); onClicked: root.resolved("drop") }
            PushButton { width: parent.half; text: qsTr("Duplicate"); onClicked: root.resolved("duplicate") }
            PushButton { visible: !root.flat; width: parent.half; text: qsTr("Inspect"); checkable: true; checked: root.inside; onClicked: root.inside = !root.inside }
        }
        TextLabel {
            visible: (root.card.more ?? 0) > 0 && !root.flat
            width: parent.width
            text: qsTr("%1 more held").arg(root.card.more ?? 0)
            quiet: true
        }
    }
}
