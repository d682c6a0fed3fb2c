// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The voters whose majority is needed: one group, or two while the members change; and what the change goes through.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Column {
    id: root

    required property MembersView view

    spacing: Theme.gap

    Item {
        width: parent.width
        height: Math.max(titleLabel.height, tag.height)
        TextLabel {
            id: titleLabel
            anchors.verticalCenter: parent.verticalCenter
            width: Math.min(implicitWidth, parent.width - (tag.visible ? tag.width + Theme.gap : 0))
            text: root.view.title
            font.pixelSize: Theme.titleSize
            font.weight: Font.DemiBold
            Accessible.role: Accessible.Heading
            Accessible.name: text
        }
        Rectangle {
            id: tag
            visible: root.view.joint
            anchors { left: titleLabel.right; leftMargin: Theme.gap; verticalCenter: parent.verticalCenter }
            width: tagLabel.implicitWidth + 2 * Theme.gap
            height: tagLabel.implicitHeight + Theme.gapSmall
            radius: 4 * Theme.u
            color: "transparent"
            border.width: 1
            border.color: Theme.color.accent
            TextLabel { id: tagLabel; anchors.centerIn: parent; text: qsTr("joint"); color: Theme.color.accent; font.pixelSize: Theme.smallSize }
        }
    }
    Repeater {
        model: root.view.groups
        Item {
            id: group
            required property voterGroupItem row
            readonly property voterGroupItem shown: row
            readonly property real labels: root.view.groups.count > 1 ? 3.6 * Theme.bodySize : 0
            readonly property real disc: Math.min(44 * Theme.u, (width - labels - Theme.gap)
                                                  / Math.max(1, shown.members.length) - Theme.gap)
            // The count moves below the discs rather than making them too small for their names.
            readonly property bool countBelow: labels + capsule.width + Theme.gap + count.width > width
            width: root.width
            height: capsule.height + (countBelow ? count.height + Theme.gapSmall : 0)
            Accessible.role: Accessible.StaticText
            Accessible.name: qsTr("%1: %2").arg(shown.label).arg(shown.text)

            TextLabel { anchors.verticalCenter: capsule.verticalCenter; visible: group.labels > 0; text: group.shown.label }
            Rectangle {
                id: capsule
                x: group.labels
                width: discs.width + 2 * Theme.gap
                height: group.disc + 2 * Theme.gap
                radius: height / 2
                color: Theme.color.sunken
                border.width: group.shown.decides ? 2 : 1
                border.color: !group.shown.decides ? Theme.color.strongLine : group.shown.enough ? Theme.color.accent : Theme.color.warning
                Row {
                    id: discs
                    x: Theme.gap
                    y: Theme.gap
                    spacing: Theme.gap
                    Repeater {
                        model: group.shown.members
                        VoterDisc {
                            required property voterItem modelData
                            width: group.disc
                            height: width
                            shown: modelData
                            waitsFor: root.view.waitsFor
                        }
                    }
                }
            }
            TextLabel {
                id: count
                x: group.width - width
                y: group.countBelow ? group.height - height : (capsule.height - height) / 2
                text: group.shown.text
                color: !group.shown.decides ? Theme.color.dim : group.shown.enough ? Theme.color.text : Theme.color.warning
                font.weight: group.shown.enough ? Font.Normal : Font.DemiBold
            }
        }
    }
    Flow {
        width: parent.width
        spacing: Theme.gapLarge
        visible: root.view.steps.count > 0
        Repeater {
            model: root.view.steps
            Row {
                id: step
                required property changeStep row
                readonly property changeStep shown: row
                spacing: Theme.gapSmall
                TextLabel {
                    text: step.shown.done ? "✓" : step.shown.now ? "▸" : "○"
                    isData: true  // a sign
                    color: !step.shown.done && !step.shown.now ? Theme.color.dim : Theme.color.accent
                    font.weight: Font.Bold
                }
                TextLabel { text: step.shown.text; quiet: !step.shown.done && !step.shown.now }
            }
        }
    }
}
