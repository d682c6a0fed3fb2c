// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item appears next to an election and shows a bar for each node's election timer, shortest first.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Card {
    id: root

    required property Session session
    readonly property string title: qsTr("Whose timer ran out first?")

    objectName: "lessonTimers"
    clip: true
    onTitleChanged: race.look(session)  // another language
    Component.onCompleted: race.look(session)
    TimerRace { id: race }

    Column {
        id: page
        anchors { fill: parent; margins: Theme.gapLarge }
        spacing: Theme.gap
        // The height that the texts leave for each bar, not counting the note.
        readonly property real rowRoom: (height - heading.height - unit.height - lead.height - 2 * spacing)
                                        / Math.max(1, race.rows.count) - spacing

        WrappedLabel {
            id: heading
            width: page.width
            text: root.title
            font.pixelSize: Theme.titleSize
            font.weight: Font.DemiBold
        }
        WrappedLabel {
            id: unit
            width: page.width
            text: qsTr("Seconds since the last message from the leader")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        Repeater {
            model: race.rows
            Item {
                id: timer
                required property int index
                required property timerRow row
                readonly property real second: (width - name.width - figure.width) / race.longestS
                width: page.width
                height: Math.min(64 * Theme.u,
                                 page.rowRoom - (note.visible ? note.height + page.spacing : 0) / race.rows.count)
                TextLabel {
                    id: name
                    width: 2.4 * Theme.titleSize
                    height: timer.height
                    text: timer.row.name
                    isData: true
                    font.pixelSize: Theme.titleSize
                    font.weight: Font.DemiBold
                }
                DashedFrame {
                    x: name.width
                    y: waited.y
                    width: timer.row.timeoutS * timer.second
                    height: waited.height
                    color: Theme.color.dim
                }
                SmoothRectangle {
                    id: waited
                    x: name.width
                    anchors.verticalCenter: parent.verticalCenter
                    width: timer.row.waitedS * timer.second
                    height: Math.min(30 * Theme.u, timer.height)
                    radius: Theme.radiusSmall
                    color: timer.index === 0 ? Theme.color.warning : Theme.color.dim
                    TextLabel {
                        anchors { fill: parent; rightMargin: Theme.gap }
                        horizontalAlignment: Text.AlignRight
                        text: timer.row.voted ? qsTr("✓ voted")
                            : timer.row.waitedS >= timer.row.timeoutS ? qsTr("timed out") : ""
                        color: Theme.color.panel
                        font.weight: Font.DemiBold
                    }
                }
                TextLabel {
                    id: figure
                    anchors.right: parent.right
                    width: 3.8 * Theme.bodySize
                    height: timer.height
                    horizontalAlignment: Text.AlignRight
                    text: qsTr("%1 s").arg(timer.row.timeoutS.toFixed(1))
                }
            }
        }
        WrappedLabel {
            id: lead
            objectName: "lessonTimersLead"
            width: page.width
            text: race.lead
            font.pixelSize: Theme.titleSize
        }
        WrappedLabel {
            id: note
            visible: page.rowRoom - (height + page.spacing) / Math.max(1, race.rows.count) >= 1.5 * Theme.titleSize
            width: page.width
            text: qsTr("If the gap between timeouts were shorter than the network delay, the vote could split. At "
                + "classroom pace, the timeouts are staggered by more than that delay.")
            quiet: true
        }
    }
}
