// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item shows the schedule's steps as cards, with buttons to move through them. A second row shows the run with the
// rule enabled.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Laboratory
import Raftarium.Theme

Card {
    id: root

    required property Laboratory laboratory
    property bool low: false  // the window is
    readonly property bool brief: low || laboratory.ruleEnabled
    readonly property bool moving: laboratory.status === Laboratory.Moving
    readonly property bool ended: laboratory.status === Laboratory.Ended
    readonly property int at: moving ? laboratory.played : laboratory.shown - 1
    readonly property int count: Math.max(1, laboratory.steps.count)
    readonly property real cardWidth: Math.max(245 * Theme.u, (cards.width - (count - 1) * Theme.gap) / count)

    implicitHeight: cards.y + cards.height + Theme.gap
    onAtChanged: cards.contentX = Math.max(0, Math.min(cards.contentWidth - cards.width, (at + 0.5) * (cardWidth + Theme.gap) - cards.width / 2))

    component Step: StepCard {
        width: root.cardWidth
        height: (root.brief ? 2.5 : 5.4) * Theme.bodySize + 2 * Theme.gap
        brief: root.brief
        here: row.number === root.at + 1
        onChosen: root.laboratory.show(row.number)
    }

    TextLabel {
        objectName: "laboratoryTitle"
        readonly property bool costs: root.ended && root.laboratory.ruleEnabled && root.laboratory.costs.length > 0
        anchors { left: parent.left; right: buttons.left; top: parent.top; bottom: cards.top; leftMargin: Theme.gapLarge; rightMargin: Theme.gap }
        text: costs ? qsTr("Cost of the rule: %1").arg(root.laboratory.costs) : qsTr("%1 · messages held: %2").arg(root.laboratory.title).arg(root.laboratory.held)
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
        PushButton {
            objectName: "laboratoryBack"
            text: qsTr("← Step")
            enabled: root.laboratory.shown > 0 && !root.moving
            onClicked: root.laboratory.back()
        }
        PushButton {
            objectName: "laboratoryNext"
            text: qsTr("Step →")
            enabled: root.laboratory.shown < root.laboratory.played || root.laboratory.status === Laboratory.Waiting
            primary: enabled
            onClicked: root.laboratory.next()
        }
        PushButton {
            objectName: "laboratoryPlay"
            readonly property bool over: root.ended || root.laboratory.status === Laboratory.Failed
            width: 5.6 * Theme.bodySize
            text: over ? qsTr("Replay") : root.laboratory.playing ? qsTr("Pause") : qsTr("Play")
            onClicked: over ? root.laboratory.again(root.laboratory.ruleEnabled) : root.laboratory.togglePlayback()
        }
        PushButton {
            objectName: "laboratoryRuled"
            width: 15 * Theme.bodySize
            text: root.laboratory.ruleEnabled ? qsTr("Without the rule") : qsTr("Replay with the rule →")
            enabled: root.ended || root.laboratory.ruleEnabled
            primary: enabled && !root.laboratory.ruleEnabled
            onClicked: root.laboratory.again(!root.laboratory.ruleEnabled)
        }
    }
    Flickable {
        id: cards
        anchors { left: parent.left; right: parent.right; top: buttons.bottom; margins: Theme.gap }
        height: plays.height
        contentWidth: root.count * (root.cardWidth + Theme.gap) - Theme.gap
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        Column {
            id: plays
            spacing: Theme.gap
            Row {
                spacing: Theme.gap
                Repeater { model: root.laboratory.steps; Step {} }
            }
            Row {
                visible: root.laboratory.ruleEnabled
                spacing: Theme.gap
                Repeater { model: root.laboratory.stepsWithRule; Step { ruleEnabled: true } }
            }
        }
    }
    Shortcut { sequences: ["Right", "PgDown"]; onActivated: root.laboratory.next() }
    Shortcut { sequences: ["Left", "PgUp"]; onActivated: root.laboratory.back() }
}
