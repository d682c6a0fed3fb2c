// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These commands play the schedule in Break Raft.
import QtQuick
import Raftarium.Laboratory
import Raftarium.Widgets

CommandGroup {
    id: root

    required property Laboratory laboratory
    readonly property bool moving: laboratory.status === Laboratory.Moving
    readonly property bool ended: laboratory.status === Laboratory.Ended
    readonly property bool over: ended || laboratory.status === Laboratory.Failed

    title: qsTr("Break Raft")

    Command {
        name: "scheduleNext"
        title: qsTr("Next step")
        keys: ["Right", "PgDown"]
        when: root.laboratory.shown < root.laboratory.played || root.laboratory.status === Laboratory.Waiting
              || root.laboratory.paused
        onTriggered: root.laboratory.next()
    }
    Command {
        name: "scheduleBack"
        title: qsTr("Previous step")
        keys: ["Left", "PgUp"]
        when: root.laboratory.shown > 0 && !root.moving
        onTriggered: root.laboratory.back()
    }
    Command {
        name: "schedulePlay"
        title: root.laboratory.playing || (root.moving && !root.laboratory.paused) ? qsTr("Pause") : qsTr("Play")
        keys: ["Space"]
        yields: true
        when: !root.over
        onTriggered: root.laboratory.togglePlayback()
    }
    Command {
        name: "scheduleReplay"
        title: qsTr("Replay")
        when: root.over
        onTriggered: root.laboratory.again(root.laboratory.ruleEnabled)
    }
    Command {
        name: "scheduleRule"
        title: root.laboratory.ruleEnabled ? qsTr("Without the rule") : qsTr("Replay with the rule →")
        keys: root.laboratory.ruleEnabled ? [] : ["Right", "PgDown"]
        when: root.ended || root.laboratory.ruleEnabled
        onTriggered: root.laboratory.again(!root.laboratory.ruleEnabled)
    }
}
