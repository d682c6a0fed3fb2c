// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Timeline is the transport bar: Back, Run or Pause, Step, the speed, the time and the tape. The tape moves to a row of
// its own if the bar is narrow, or if it shows a lane for each node.

import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Widgets

Card {
    id: root

    required property Session session
    property bool thin: false       // without lanes
    property alias hits: tape.hits  // of a search
    property real room: Infinity    // the greatest height that it may take
    property real reserved: 0       // kept free at the right end of the first row, for a lesson's buttons
    property bool inLesson: false   // the lesson has its own Back and Next, and its stage needs the height
    property Command feedCommand: null  // without it, there are no buttons for the event feed and the lanes
    property Command lanesCommand: null
    readonly property alias commands: timeCommands

    readonly property real free: width - reserved
    readonly property bool brief: free < (Theme.dark ? 1000 : 1100) * Theme.u
    readonly property bool flat: thin || room < fullLeast
    readonly property bool stacked: !inLesson && free - transport.width - tail.width < 190 * Theme.u
    readonly property bool tight: inLesson && free < 720 * Theme.u
    readonly property bool live: session.phase === Session.Live
    readonly property int lanes: Math.max(1, session.roster.laneNames.length)
    readonly property real buttonHeight: Theme.controlHeight + 8 * Theme.u
    readonly property real tapeHeight: Math.max(buttonHeight, Math.min(31 * Theme.u + 1.7 * Theme.smallSize + Theme.gap,
                                                                       stacked ? room - head - Theme.gap : Infinity))
    readonly property real head: buttonHeight + 2 * Theme.gap
    // The lanes open above the buttons, so that none of them moves away from the pointer.
    readonly property real rowCenter: height - Math.floor(tapeHeight + 2 * Theme.gap) / 2
    readonly property bool twoRows: stacked || !flat
    readonly property real fullLeast: head + 61 * Theme.u + 4 * Theme.smallSize + (lanes + 1.3) * 8 * Theme.u

    // A fraction would pass on to the stage's height, and leave a seam in its exported pictures.
    implicitHeight: Math.floor(flat ? tapeHeight + Theme.gap + (stacked ? head : Theme.gap)
                                    : Math.min(room, fullLeast + (lanes + 1.3) * 9 * Theme.u))

    TimeCommands {
        id: timeCommands
        session: root.session
        tapeShown: root.visible
        onBookmarkRequested: tape.mark()
    }
    Connections {
        target: root.lanesCommand
        function onTriggered() {
            if (root.room < root.fullLeast)
                root.session.actions.say(qsTr("Make the window taller to see the lanes."), "", false)
        }
    }
    Row {
        id: transport
        x: Theme.gapLarge
        y: root.stacked ? Theme.gap : root.rowCenter - height / 2
        height: root.buttonHeight
        spacing: Theme.gapSmall
        enabled: root.session.phase !== Session.Empty

        CommandButton {
            objectName: "backButton"
            visible: !root.inLesson
            height: root.buttonHeight
            width: root.brief ? Theme.controlHeight : implicitWidth
            text: root.brief ? "‹" : qsTr("‹ Back")
            isData: root.brief
            Accessible.name: qsTr("Back")
            command: timeCommands.named("back")
        }
        PlayButton {
            primary: !root.inLesson  // a lesson highlights only its way forward
            implicitHeight: root.buttonHeight
            brief: root.brief
            session: root.session
            command: timeCommands.named("pause")
        }
        CommandButton {
            objectName: "stepButton"
            visible: !root.inLesson || (root.session.time.showsPausedCluster && !root.tight)
            height: root.buttonHeight
            width: root.brief ? Theme.controlHeight : implicitWidth
            text: root.brief ? "›" : qsTr("Step ›")
            isData: root.brief
            Accessible.name: qsTr("Step")
            command: timeCommands.named("step")
        }
        Item { width: Theme.gap; height: 1 }
        SpeedDial {
            anchors.verticalCenter: parent.verticalCenter
            visible: !root.tight
            brief: root.brief
            session: root.session
        }
        Item { width: Theme.gap; height: 1; visible: !root.tight }
        ClockText {
            anchors.verticalCenter: parent.verticalCenter
            opacity: enabled ? 1 : 0
            session: root.session
            dayShown: root.free > 1500 * Theme.u
        }
    }
    Row {
        anchors { right: tail.left; rightMargin: Theme.gapLarge; verticalCenter: transport.verticalCenter }
        visible: !root.flat && !root.stacked && x > transport.x + transport.width
        spacing: Theme.gapSmall

        PushButton {
            text: tape.foldedText.length > 0 ? qsTr("%1 of idle time hidden").arg(tape.foldedText)
                                             : qsTr("Hide idle time")
            hint: qsTr("Collapse periods that contain only heartbeats")
            visible: root.free > (Theme.dark ? 1200 : 1400) * Theme.u
            small: true
            checkable: true
            checked: tape.axis === TimelineItem.Folded
            onClicked: tape.axis = checked ? TimelineItem.Folded : TimelineItem.Time
        }
        PushButton {
            text: qsTr("By index")
            hint: qsTr("Give each committed entry the same width, regardless of how long it took to commit")
            small: true
            checkable: true
            checked: tape.axis === TimelineItem.Index
            onClicked: tape.axis = checked ? TimelineItem.Index : TimelineItem.Time
        }
        PushButton {
            text: qsTr("Fit all")
            hint: qsTr("Show the whole recording (scroll to zoom, Shift+scroll to pan)")
            small: true
            onClicked: tape.showAll()
        }
    }
    Row {
        id: tail
        x: root.free - Theme.gapLarge - width
        y: root.rowCenter - height / 2
        spacing: Theme.gapSmall

        // Its room is always kept, so that the tape does not change its scale under the pointer.
        Item {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.live && !root.inLesson
            width: now.width
            height: now.height

            CommandButton {
                id: now
                objectName: "goToNow"
                visible: root.session.player.past
                small: root.brief
                letters: Theme.bodySize
                outlined: true
                command: timeCommands.named("now")
            }
        }
        PushButton {
            objectName: "restartNodes"
            anchors.verticalCenter: parent.verticalCenter
            visible: root.session.rewind.available && root.session.rewind.hasCutoff
            small: true
            text: qsTr("Restart nodes to rewind again")
            hint: qsTr("You can’t go back to the latest moments, because %1. Click to restart all nodes from their "
                       + "disks, so that you can go back to any moment from then on. The keys are kept, but the nodes "
                       + "hold a new election.").arg(root.session.rewind.cutoffReason)
            onClicked: {
                root.session.load.stop()  // it would end rewinding again at once
                root.session.rewind.restartNodes()
            }
        }
        Column {
            anchors.verticalCenter: parent.verticalCenter
            visible: !root.tight && root.feedCommand !== null
            spacing: 2 * Theme.u

            CommandButton {
                id: feedButton
                objectName: "feedButton"
                width: Math.max(implicitWidth, lanesButton.implicitWidth)
                height: root.head / 2 - Theme.gapSmall
                small: true
                letters: Theme.bodySize
                command: root.feedCommand
            }
            CommandButton {
                id: lanesButton
                objectName: "lanesButton"
                width: feedButton.width
                height: feedButton.height
                small: true
                letters: Theme.bodySize
                checked: !root.flat
                text: qsTr("Lanes")
                command: root.lanesCommand
            }
        }
    }
    Tape {
        id: tape
        x: root.twoRows ? Theme.gapLarge : transport.x + transport.width + Theme.gapLarge
        y: root.stacked ? root.head : Theme.gap
        width: (root.flat || root.stacked ? tail.x : root.width) - Theme.gapLarge - x
        height: root.flat ? root.tapeHeight : root.stacked ? root.height - root.head - Theme.gap
                                                           : Math.min(tail.y, transport.y) - Theme.gap
        session: root.session
        thin: root.flat
    }
    RewindProgress {
        readonly property real rowHeight: root.stacked ? root.head : 2 * (root.height - root.rowCenter)

        y: (root.stacked ? rowHeight : root.height) - height  // a long error grows upward
        width: root.width
        height: Math.max(rowHeight, implicitHeight)
        session: root.session
    }
}
