// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProblemLine reports the damaged places in a WAL one at a time, or why the WAL can no longer be read.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    required property WalModel log
    property int shown: 0
    readonly property int count: log.problems.length
    readonly property walProblemRow problem: log.problemAt(shown % Math.max(1, log.problems.length))

    function showRecord() {
        if (problem.record >= 0)
            log.choose(problem.record)
    }

    height: Math.max(message.height, buttons.height) + Theme.gapSmall
    visible: log.total > 0 && (count > 0 || log.error.length > 0)

    SmallText {
        id: message
        y: (root.height - Theme.gapSmall - height) / 2
        width: buttons.x - Theme.gap
        text: root.log.error || root.problem.text
        color: root.problem.torn ? Theme.color.warning : Theme.color.danger
        wrapMode: Text.Wrap
        maximumLineCount: 3
        Accessible.role: Accessible.AlertMessage
        Accessible.name: text
    }
    Row {
        id: buttons
        x: root.width - width
        spacing: Theme.gap

        WalButton {
            height: 22 * Theme.u
            visible: root.problem.record >= 0
            text: qsTr("Show record")
            onClicked: root.showRecord()
        }
        WalButton {
            height: 22 * Theme.u
            visible: root.count > 1
            text: qsTr("Next problem")
            onClicked: {
                ++root.shown
                root.showRecord()
            }
        }
    }
}
