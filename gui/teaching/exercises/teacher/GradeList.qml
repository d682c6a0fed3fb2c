// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeList is the sortable table of grades. The arrow keys choose a submission and a goal, and Return replays it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Exercises
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property GradeBook book
    readonly property GradeTable table: book.table
    readonly property GradeLine currentLine: list.currentItem as GradeLine
    readonly property int goalsReached: currentLine?.row.goalsReached ?? 0
    property int wantedGoal: 0
    readonly property int focusedGoal: Math.min(wantedGoal, goalsReached - 1)

    function takeFocus() {
        list.forceActiveFocus()
    }
    // The columns are in the order of GradeTable.Column. A column whose `from` is infinite is hidden.
    function columns(): var {
        const share = fraction => Math.round(fraction * head.width * 15 / Theme.bodySize)
        const all = [
            {title: qsTr("Student"), width: share(0.14)},
            {title: qsTr("File"), width: share(0.18)},
            {title: qsTr("Exercise"), width: 104, from: table.summary.mixed ? 900 : Infinity},
            {title: qsTr("Points"), width: 64},
            {title: qsTr("Goals"), width: Math.max(64, 28 * table.summary.goalsMax + 8)},
            {title: qsTr("Result")},
            {title: qsTr("Same as"), width: table.summary.copies > 0 ? share(0.14) : 80}]
        all[table.sortColumn].title += table.descending ? " ▾" : " ▴"
        return all
    }

    TableHead {
        id: head
        x: Theme.gap
        y: Theme.gap
        width: parent.width - 3 * Theme.gap
        inset: Theme.gap
        columns: root.columns()

        Repeater {
            model: GradeTable.CopyOf + 1

            PushButton {
                id: sorter

                required property int index

                x: head.places[index].x - Theme.gapSmall
                z: -1
                width: head.places[index].width + Theme.gapSmall
                height: head.height
                visible: head.places[index].width > 0
                plain: true
                onClicked: root.table.sortBy(index)
                Accessible.name: qsTr("Sort by %1").arg(head.columns[index].title)
            }
        }
    }
    ListView {
        id: list
        objectName: "gradeList"
        anchors.fill: parent
        anchors.leftMargin: Theme.gap
        anchors.topMargin: head.y + head.height + Theme.gapSmall
        anchors.bottomMargin: footer.height + 2 * Theme.gap
        clip: true
        activeFocusOnTab: true
        boundsBehavior: Flickable.StopAtBounds
        highlightMoveDuration: 0
        model: root.table.rows
        Accessible.role: Accessible.Table
        Accessible.name: qsTr("Grades")
        Keys.onLeftPressed: root.wantedGoal = Math.max(0, root.focusedGoal - 1)
        Keys.onRightPressed: root.wantedGoal = root.focusedGoal + 1
        Keys.onReturnPressed: root.currentLine?.replayRequested(root.focusedGoal)
        Keys.onEnterPressed: root.currentLine?.replayRequested(root.focusedGoal)
        Keys.onPressed: event => {
            const page = Math.floor(height / (root.currentLine?.height ?? height))
            const step = {[Qt.Key_PageUp]: -page, [Qt.Key_PageDown]: page, [Qt.Key_Home]: -count, [Qt.Key_End]: count}
            event.accepted = event.key in step
            if (event.accepted)
                currentIndex = Math.max(0, Math.min(count - 1, currentIndex + step[event.key]))
        }
        C.ScrollBar.vertical: ThinScrollBar {}
        delegate: GradeLine {
            width: head.width
            places: head.places
            selected: ListView.isCurrentItem
            focusedGoal: selected && list.activeFocus ? root.focusedGoal : -1
            onPicked: {
                list.currentIndex = index
                list.forceActiveFocus()
            }
            onReplayRequested: goal => {
                picked()
                root.wantedGoal = Math.max(0, goal)
                root.book.replay(row.number, goal)
            }
        }
    }
    // The selected row's texts in full, because its cells may be too narrow.
    TextLabel {
        id: footer
        anchors.left: parent.left
        anchors.right: help.left
        anchors.bottom: parent.bottom
        anchors.margins: Theme.gapLarge
        anchors.bottomMargin: Theme.gap
        height: Math.ceil(3 * Theme.smallSize)
        text: root.currentLine ? root.currentLine.row.file + " — " + root.currentLine.result : ""
        isData: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        id: help
        anchors.right: parent.right
        anchors.rightMargin: Theme.gapLarge
        anchors.verticalCenter: footer.verticalCenter
        width: Math.min(implicitWidth, 0.28 * root.width)
        text: qsTr("Click a ✓ to see the moment that goal was reached.")
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    Rectangle {
        anchors.top: list.bottom
        anchors.topMargin: Theme.gapSmall
        width: parent.width
        height: 1
        color: Theme.color.line
    }
}
