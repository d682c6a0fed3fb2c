// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rules of the protocol, in the order in which they are tested. The one that decided last for the selected member is
// framed, with the values that it compared; a click on a rule goes to when it last fired.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session

    RuleModel {
        id: rules
        session: root.session
        active: root.visible
        // The rule that decides comes into view, unless somebody reads elsewhere.
        readonly property string shownDecision: member + " " + decided
        onShownDecisionChanged: another.ask()
    }
    Later { id: another; onDue: list.show() }

    EmptyState {
        anchors.centerIn: parent
        visible: rules.member.length === 0
        title: qsTr("Protocol rules")
        text: qsTr("Select a node to see the rule behind each of its actions.")
    }

    EmptyState {
        anchors.centerIn: parent
        visible: rules.hidden
        title: qsTr("The rules are hidden for %1").arg(rules.member)
        text: qsTr("etcd does not report which Raft rule led to each decision, so only Raftarium nodes can show them.")
    }
    TextLabel {
        id: heading
        visible: list.visible
        width: parent.width
        text: rules.decided < 0 ? qsTr("%1 has made no decisions yet").arg(rules.member)
                                : qsTr("%1 at %2").arg(rules.member).arg(root.session.player.clockText)
        quiet: true
    }

    ListView {
        id: list
        objectName: "rules"
        anchors { left: parent.left; right: parent.right; top: heading.bottom; bottom: parent.bottom; topMargin: Theme.gapSmall }
        visible: rules.member.length > 0 && !rules.hidden
        model: rules.list
        clip: true
        cacheBuffer: 0  // see WatchesPanel
        // All rows are created, or their heights would be guessed.
        displayMarginBeginning: 4000
        displayMarginEnd: 4000
        boundsBehavior: Flickable.StopAtBounds
        delegate: RuleRow {
            width: list.width
            onChosen: rules.goTo(index)
        }

        function show() {
            if (!moving && !hover.hovered && rules.decided >= 0)
                positionViewAtIndex(rules.decided, ListView.Contain)
        }
        HoverHandler { id: hover }
    }
}
