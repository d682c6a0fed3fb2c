// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item shows the schedule's steps as cards, with buttons to move through them. A second row shows the run with the
// rule enabled.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Laboratory
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property Laboratory laboratory
    property bool low: false  // the window is
    readonly property bool brief: low || laboratory.ruleEnabled
    readonly property ScheduleCommands commands: ScheduleCommands { laboratory: root.laboratory }
    readonly property int at: commands.moving ? laboratory.played : laboratory.shown - 1
    readonly property int count: Math.max(1, laboratory.steps.count)
    // Only whole cards are shown.
    readonly property int cardsInView: Math.max(1, Math.min(count, Math.floor(cards.width / (280 * Theme.u))))
    readonly property real cardPitch: (cards.width + Theme.gap) / cardsInView
    readonly property int firstInView: Math.max(0, Math.min(count - cardsInView, at - Math.floor(cardsInView / 2)))
    readonly property real scrollTarget: firstInView * cardPitch

    implicitHeight: cards.y + cards.height + Theme.gap
    onScrollTargetChanged: cards.contentX = scrollTarget

    // The cards of a row are as tall as the one with the most text.
    component CardRow: Row {
        readonly property real cardHeight: Array.from(children).reduce(
            (tallest, card) => Math.max(tallest, card.implicitHeight),
            (root.brief ? 2.5 : 5.4) * Theme.bodySize + 2 * Theme.gap)
        spacing: Theme.gap
    }
    component Step: StepCard {
        width: root.cardPitch - Theme.gap
        brief: root.brief
        here: row.number === root.at + 1
        onChosen: root.laboratory.show(row.number)
    }

    TextLabel {
        objectName: "laboratoryTitle"
        readonly property bool costs: root.commands.ended && root.laboratory.ruleEnabled
                                      && root.laboratory.costs.length > 0
        anchors.left: parent.left
        anchors.right: buttons.left
        anchors.top: parent.top
        anchors.bottom: cards.top
        anchors.leftMargin: Theme.gapLarge
        anchors.rightMargin: Theme.gap
        text: costs ? qsTr("Cost of the rule: %1").arg(root.laboratory.costs)
            : qsTr("%1 · messages held: %2").arg(root.laboratory.title).arg(root.laboratory.held)
        font.pixelSize: Theme.titleSize
        font.weight: Font.DemiBold
        wrapMode: Text.Wrap
        fontSizeMode: Text.Fit
        minimumPixelSize: Theme.smallSize
    }
    Row {
        id: buttons
        anchors { right: parent.right; top: parent.top; margins: Theme.gap }
        spacing: Theme.gap
        CommandButton {
            objectName: "laboratoryBack"
            text: qsTr("← Step")
            command: root.commands.named("scheduleBack")
        }
        CommandButton {
            objectName: "laboratoryNext"
            text: qsTr("Step →")
            primary: enabled
            command: root.commands.named("scheduleNext")
        }
        CommandButton {
            objectName: "laboratoryPlay"
            width: Math.max(implicitWidth, 5.6 * Theme.bodySize)
            command: root.commands.named(root.commands.over ? "scheduleReplay" : "schedulePlay")
        }
        CommandButton {
            objectName: "laboratoryRuled"
            primary: enabled && !root.laboratory.ruleEnabled
            command: root.commands.named("scheduleRule")
        }
    }
    Flickable {
        id: cards
        anchors { left: parent.left; right: parent.right; top: buttons.bottom; margins: Theme.gap }
        height: plays.height
        contentWidth: root.count * root.cardPitch - Theme.gap
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        onMovementEnded: contentX = Math.round(contentX / root.cardPitch) * root.cardPitch
        Column {
            id: plays
            spacing: Theme.gap
            CardRow {
                id: withoutRule
                Repeater {
                    model: root.laboratory.steps
                    Step { height: withoutRule.cardHeight }
                }
            }
            CardRow {
                id: withRule
                visible: root.laboratory.ruleEnabled
                Repeater {
                    model: root.laboratory.stepsWithRule
                    Step {
                        height: withRule.cardHeight
                        ruleEnabled: true
                    }
                }
            }
        }
    }
}
