// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This sidebar shows the violated safety check with its two conflicting facts, and the disabled rule.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Laboratory
import Raftarium.Theme

ScrollPane {
    id: root

    required property Laboratory laboratory
    readonly property bool spoke: laboratory.objection.step > 0
    readonly property bool low: height < 560 * Theme.u
    readonly property real inset: low ? Theme.gap : Theme.gapLarge
    readonly property real between: low ? Theme.gapSmall : Theme.gap

    contentHeight: page.height

    component Sign: SmoothRectangle {
        id: badge
        property string text
        property color ink
        width: Theme.bodySize + 8 * Theme.u
        height: width
        radius: width / 2
        color: ink
        TextLabel {
            anchors.centerIn: parent
            text: badge.text
            isData: true
            color: Theme.color.panel
            font.weight: Font.Bold
        }
    }
    component WrappedLabel: TextLabel {
        font.pixelSize: root.low ? Theme.bodySize : Theme.titleSize
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }

    Column {
        id: page
        width: root.width
        spacing: Theme.gap

        Card {
            width: parent.width
            height: red.height + 2 * root.inset
            border.width: root.laboratory.light.length > 0 ? 2 : 1
            border.color: root.laboratory.light.length > 0 ? Theme.color.danger : Theme.color.line
            Column {
                id: red
                x: root.inset
                y: root.inset
                width: parent.width - 2 * root.inset
                spacing: Theme.gap
                Row {
                    width: parent.width
                    spacing: Theme.gap
                    Sign {
                        id: sign
                        text: root.laboratory.light.length > 0 ? "✕" : "✓"
                        ink: root.laboratory.light.length > 0 ? Theme.color.danger : Theme.color.accent
                    }
                    WrappedLabel {
                        objectName: "laboratoryLight"
                        width: parent.width - sign.width - parent.spacing
                        text: root.laboratory.light.length > 0 ? qsTr("%1 is violated").arg(root.laboratory.light)
                            : qsTr("All safety checks pass")
                        font.pixelSize: root.low ? Theme.titleSize : Theme.headingSize
                        font.weight: Font.DemiBold
                    }
                }
                Repeater {
                    model: root.laboratory.facts
                    Row {
                        id: fact
                        required property int index
                        required property factRow modelData
                        width: red.width
                        spacing: Theme.gap
                        WrappedLabel { id: number; text: fact.index + 1; isData: true; font.weight: Font.Bold }
                        WrappedLabel {
                            width: parent.width - number.width - go.width - 2 * parent.spacing
                            text: fact.modelData.text
                        }
                        PushButton {
                            id: go
                            small: true
                            visible: fact.modelData.step > 0
                            width: visible ? implicitWidth : 0
                            text: qsTr("step %1").arg(fact.modelData.step)
                            hint: qsTr("Show the cluster’s state after this step")
                            onClicked: root.laboratory.show(fact.modelData.step)
                        }
                    }
                }
            }
        }
        Card {
            width: parent.width
            height: book.height + 2 * root.inset
            visible: root.laboratory.disablesRule
            border.width: 0
            color: Qt.tint(Theme.color.panel, Qt.alpha(Theme.color.danger, 0.1))
            DashedFrame { anchors.fill: parent; color: Theme.color.danger; radius: Theme.radius; lineWidth: 2 }
            Column {
                id: book
                x: root.inset
                y: root.inset
                width: parent.width - 2 * root.inset
                spacing: root.between
                WrappedLabel {
                    width: book.width
                    text: root.spoke ? qsTr("%1 skipped this rule at step %2").arg(root.laboratory.objection.member)
                        .arg(root.laboratory.objection.step) : qsTr("This rule is disabled")
                    color: Theme.color.danger
                }
                WrappedLabel {
                    objectName: "laboratoryRule"
                    width: book.width
                    text: root.laboratory.rule
                    font.pixelSize: root.low ? Theme.bodySize : Theme.headingSize
                    font.weight: Font.DemiBold
                    font.strikeout: true
                }
                WrappedLabel {
                    width: book.width
                    visible: text.length > 0
                    text: root.spoke ? root.laboratory.objection.values : root.laboratory.without
                }
                WrappedLabel {
                    objectName: "laboratoryObjection"
                    width: book.width
                    visible: root.spoke
                    text: qsTr("The rule would say: “%1”").arg(root.laboratory.objection.says)
                }
                WrappedLabel {
                    width: book.width
                    visible: root.spoke
                    text: qsTr("What happened instead: %1").arg(root.laboratory.objection.done)
                    color: Theme.color.danger
                    font.weight: Font.DemiBold
                }
            }
        }
    }
}
