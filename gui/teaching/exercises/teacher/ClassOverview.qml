// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClassOverview summarizes the grades: the totals, and how many submissions reached each goal.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property GradeTable table
    readonly property classSummary summary: table.summary
    readonly property bool stacked: width - totals.width < 26 * Theme.bodySize

    component Total: Column {
        property alias value: number.text
        property alias label: caption.text
        property alias ink: number.color

        TextLabel {
            id: number
            isData: true
            font.pixelSize: Theme.headingSize
            font.weight: Font.DemiBold
        }
        TextLabel {
            id: caption
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }

    implicitHeight: Math.max(totals.y + totals.height, goals.count > 0 ? goals.y + goals.height : 0) + totals.y

    Row {
        id: totals
        x: Theme.gapLarge
        y: 1.5 * Theme.gap
        spacing: 1.5 * Theme.gapLarge

        Total {
            value: root.summary.submissions
            label: qsTr("Submissions")
        }
        Total {
            value: root.summary.passed
            label: qsTr("Passed")
            ink: Theme.color.accent
        }
        Total {
            value: root.summary.incomplete
            label: qsTr("Incomplete")
        }
        Total {
            value: root.summary.rejected
            label: qsTr("Rejected")
            ink: root.summary.rejected > 0 ? Theme.color.danger : Theme.color.text
        }
        Total {
            value: root.summary.copies
            label: qsTr("Duplicates")
            ink: root.summary.copies > 0 ? Theme.color.warning : Theme.color.text
        }
        Total {
            value: `${root.summary.averagePercent}%`
            label: qsTr("Average")
        }
    }
    ListView {
        id: goals

        readonly property real lineHeight: Math.round(1.8 * Theme.smallSize)

        x: root.stacked ? totals.x : totals.x + totals.width + 2 * Theme.gapLarge
        y: root.stacked ? totals.y + totals.height + Theme.gap : totals.y
        width: root.width - x - Theme.gapLarge
        height: Math.min(count, 5.5) * lineHeight
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        model: root.table.goals
        delegate: Row {
            id: line

            required property goalSummary row
            required property int index

            height: goals.lineHeight
            spacing: Theme.gap

            ProgressTrack {
                anchors.verticalCenter: parent.verticalCenter
                width: 72 * Theme.u
                fraction: line.row.reachedBy / Math.max(1, root.summary.submissions)
                Accessible.name: line.row.text
            }
            TextLabel {
                width: 2.4 * Theme.smallSize
                height: line.height
                text: line.row.reachedBy
                isData: true
                font.pixelSize: Theme.smallSize
                font.weight: Font.DemiBold
            }
            TextLabel {
                id: goal
                width: goals.width - x
                height: line.height
                text: qsTr("Goal %1: %2").arg(line.index + 1).arg(line.row.text.replace(/`/g, ""))
                font.pixelSize: Theme.smallSize

                HoverHandler { id: hover }
                Hint {
                    shown: hover.hovered && goal.truncated
                    text: goal.text
                }
            }
        }
    }
}
