// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonValues shows the values that a lesson has named so far.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

Row {
    id: root

    required property Session session
    required property Caption caption
    required property var named
    property bool ruleOff: false
    property real maxWidth: 0  // values that do not fit are left out, starting with the last

    // Returns whether the value is named and fits, together with the named values before it.
    function shows(name: string): bool {
        let used = ruleOff ? warning.width : -spacing
        for (const [value, chip] of [["term", term], ["leader", leader], ["commit", commit], ["revision", revision]]) {
            used += named.includes(value) ? chip.width + spacing : 0
            if (value === name)
                break
        }
        return named.includes(name) && used <= maxWidth
    }

    spacing: Theme.gap

    TextLabel {
        id: warning
        anchors.verticalCenter: parent.verticalCenter
        visible: root.ruleOff
        text: qsTr("Rule-breaking lesson")
        color: Theme.color.danger
    }
    Chip {
        id: term
        visible: root.shows("term")
        name: qsTr("term")
        value: root.session.summary.hasTerm ? root.caption.term : "?"
        dot: Theme.termFill(root.caption.term)
        widest: "000"
    }
    Chip {
        id: leader
        visible: root.shows("leader")
        name: qsTr("leader")
        value: root.caption.leader.length > 0 ? root.caption.leader : root.caption.leaderKnown ? qsTr("none") : "?"
        isData: root.caption.leader.length > 0 || !root.caption.leaderKnown
        widest: qsTr("none")
    }
    Chip {
        id: commit
        visible: root.shows("commit")
        name: qsTr("commit")
        value: root.session.summary.hasCommitIndex ? root.session.summary.commitIndex : "?"
        widest: "00000"
    }
    Chip {
        id: revision
        visible: root.shows("revision")
        name: qsTr("revision")
        value: root.session.summary.hasRevision ? root.session.summary.revision : "?"
        widest: "00000"
    }
}
