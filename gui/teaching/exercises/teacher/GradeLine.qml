// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeLine is one submission in the table of grades. Each reached goal is a button that replays that moment.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Theme

Rectangle {
    id: root

    required property gradeRow row
    required property int index
    required property var places  // of the table's columns, indexed by GradeTable.Column
    property bool selected: false
    property int focusedGoal: -1
    readonly property string result: row.result.replace(/`/g, "")
    signal picked()
    signal replayRequested(int goal)

    height: Math.round(2.3 * Theme.bodySize)
    radius: Theme.radiusSmall
    color: selected ? Theme.color.selection : area.containsMouse ? Theme.color.hover : "transparent"
    Accessible.role: Accessible.Row
    Accessible.name: `${row.student}, ${row.file}, ${points.text}, ${result}`

    MouseArea {
        id: area
        anchors.fill: parent
        hoverEnabled: true
        onClicked: root.picked()
        onDoubleClicked: root.replayRequested(-1)
    }
    GradeCell {
        at: root.places[GradeTable.Student]
        text: root.row.student.length > 0 ? root.row.student : "—"
        quiet: root.row.student.length === 0
        horizontalAlignment: Text.AlignLeft
    }
    GradeCell {
        at: root.places[GradeTable.File]
        text: root.row.file
        quiet: true
        elide: Text.ElideMiddle
        font.pixelSize: Theme.smallSize
    }
    GradeCell {
        at: root.places[GradeTable.ExerciseName]
        text: root.row.exercise
        font.pixelSize: Theme.smallSize
    }
    GradeCell {
        id: points
        at: root.places[GradeTable.Points]
        text: root.row.skipped ? "" : root.row.pointsMax > 0 ? `${root.row.points} / ${root.row.pointsMax}` : "0"
        font.weight: Font.DemiBold
    }
    Row {
        x: root.places[GradeTable.Goals].x
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gapSmall

        Repeater {
            model: root.row.goalCount

            GoalMark {
                id: mark

                required property int index

                objectName: `goal ${root.row.number}/${index}`
                number: index + 1
                reached: index < root.row.goalsReached
                Accessible.role: Accessible.Button
                Accessible.name: hint.text

                Rectangle {
                    anchors.fill: parent
                    anchors.margins: -3
                    visible: mark.index === root.focusedGoal || (mark.reached && goalArea.containsMouse)
                    radius: width / 2
                    color: "transparent"
                    border.width: 2
                    border.color: Theme.color.text
                }
                MouseArea {
                    id: goalArea
                    anchors.fill: parent
                    hoverEnabled: true
                    cursorShape: mark.reached ? Qt.PointingHandCursor : Qt.ArrowCursor
                    onClicked: mark.reached ? root.replayRequested(mark.index) : root.picked()
                }
                Hint {
                    id: hint
                    shown: goalArea.containsMouse
                    text: mark.reached ? qsTr("Show the moment goal %1 was reached").arg(mark.number)
                                       : qsTr("Goal %1 was not reached").arg(mark.number)
                }
            }
        }
    }
    GradeCell {
        at: root.places[GradeTable.Result]
        text: root.result
        color: root.row.rejected && !root.row.skipped ? Theme.color.danger
             : root.row.goalsReached < root.row.goalCount ? Theme.color.text : Theme.color.dim
        font.pixelSize: Theme.smallSize
    }
    GradeCell {
        at: root.places[GradeTable.CopyOf]
        text: root.row.copyOf
        color: Theme.color.warning
        elide: Text.ElideMiddle
        font.pixelSize: Theme.smallSize
    }
}
