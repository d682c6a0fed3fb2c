// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PlayedMoves replaces the timeline in a puzzle. It lists the moves so far, and a click on one goes back to it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property PuzzleCommands commands
    readonly property PuzzlePlayer puzzle: commands.puzzle
    readonly property int count: puzzle.played.length

    objectName: "playedMoves"

    Row {
        id: buttons
        x: 1.5 * Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gapSmall

        CommandButton {
            objectName: "puzzleUndo"
            primary: root.puzzle.failure.length > 0
            command: root.commands.named("puzzleUndo")
        }
        CommandButton {
            objectName: "puzzleStartOver"
            command: root.commands.named("puzzleStartOver")
        }
    }
    ListView {
        id: list
        cacheBuffer: 0  // see WatchesPanel
        anchors { left: buttons.right; right: score.left; margins: Theme.gapLarge }
        anchors.verticalCenter: parent.verticalCenter
        height: Theme.controlHeight
        orientation: ListView.Horizontal
        spacing: Theme.gapSmall
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        model: root.puzzle.played
        onContentWidthChanged: positionViewAtEnd()
        onModelChanged: positionViewAtEnd()
        delegate: PushButton {
            required property string modelData
            required property int index
            readonly property bool isLast: index === root.count - 1

            y: (list.height - height) / 2
            small: true
            checked: isLast
            text: modelData
            isData: true
            hint: isLast ? "" : qsTr("Take back the moves after this one")
            onClicked: root.puzzle.undoTo(index + 1)
        }

        WheelHandler {
            acceptedDevices: PointerDevice.Mouse | PointerDevice.TouchPad
            onWheel: event => {
                const last = list.originX + Math.max(0, list.contentWidth - list.width)
                const wanted = list.contentX - event.angleDelta.y - event.angleDelta.x
                list.contentX = Math.max(list.originX, Math.min(last, wanted))
            }
        }
    }
    TextLabel {
        id: score
        objectName: "puzzleScore"
        anchors { right: parent.right; rightMargin: Theme.gapLarge; verticalCenter: parent.verticalCenter }
        text: qsTr("%n move(s)", "", root.count)
              + (root.puzzle.best > 0 ? " · " + qsTr("best known: %1").arg(root.puzzle.best) : "")
    }
}
