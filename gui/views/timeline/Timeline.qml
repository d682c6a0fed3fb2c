// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The timeline. Full: buttons to play and step, and under them the tape with a lane for each member. Thin: play, tape, go
// live in one row. It is thin when the window says so, and whenever there is no room for lanes. Its height is implicitHeight.
import QtQuick
import Raftarium.Timeline
import Raftarium.Models
import Raftarium.Theme

Card {
    id: root

    required property Session session
    property bool thin: false
    property alias hits: tape.hits  // of a search
    property real room: Infinity  // the greatest height it may take
    property real reserved: 0     // kept free at the right end of the first row, for what the window puts there
    property bool liveShown: true
    property bool stepShown: true
    readonly property real free: width - reserved
    readonly property bool flat: thin || room < fullLeast
    readonly property bool live: session.phase === Session.Live
    readonly property int lanes: Math.max(1, session.roster.laneNames.length)
    readonly property real thinHeight: 2 * Theme.gap + Math.max(play.height, 31 * Theme.u + 1.7 * Theme.smallSize + Theme.gap)
    readonly property real fullLeast: head + 31 * Theme.u + 4 * Theme.smallSize + (lanes + 1.3) * 8 * Theme.u + 30 * Theme.u
    readonly property real head: play.height + 2 * Theme.gap

    // Sets a mark at the playhead, and asks for its name.
    function mark() { tape.mark() }

    implicitHeight: flat ? thinHeight : Math.min(room, fullLeast + (lanes + 1.3) * 9 * Theme.u)

    PlayButton {
        id: play
        x: Theme.gapLarge
        y: root.flat ? (root.height - height) / 2 : Theme.gap
        session: root.session
    }
    ClockText {
        id: clock
        anchors { left: play.right; leftMargin: Theme.gap + 2; verticalCenter: play.verticalCenter }
        session: root.session
        dayShown: root.free > 1200 * Theme.u
    }
    Row {
        id: steps
        anchors { left: clock.right; leftMargin: Theme.gap; verticalCenter: play.verticalCenter }
        spacing: Theme.gapSmall
        IconButton { visible: !root.flat; text: "◂"; hint: qsTr("Previous event (Shift + ← for the previous message)"); onClicked: root.session.player.step(-1, false) }
        PushButton {
            objectName: "stepButton"
            visible: !root.flat || (root.stepShown && root.free > 560 * Theme.u)
            text: qsTr("Step")
            hint: root.session.time.controlsCluster
                  ? qsTr("Advance the cluster to the next event. With Shift, stop at heartbeats too.")
                  : qsTr("Go to the next event. With Shift, go to the next message.")
            onClicked: root.session.time.stepByClick()
        }
        SpeedDial { visible: !root.flat && root.free > 640 * Theme.u; session: root.session }
    }
    Row {
        anchors { right: goLive.left; rightMargin: Theme.gapLarge; verticalCenter: play.verticalCenter }
        visible: !root.flat && root.free > (root.live ? 900 : 780) * Theme.u
        spacing: Theme.gap
        PushButton {
            text: tape.foldedText.length > 0 ? qsTr("%1 of idle time hidden").arg(tape.foldedText) : qsTr("Hide idle time")
            hint: qsTr("Collapse periods that contain only heartbeats")
            visible: root.free > 1060 * Theme.u
            checkable: true
            checked: tape.axis === TimelineItem.Folded
            onClicked: tape.axis = checked ? TimelineItem.Folded : TimelineItem.Time
        }
        PushButton {
            text: qsTr("By index")
            hint: qsTr("Give each committed entry the same width, regardless of how long it took to commit")
            checkable: true
            checked: tape.axis === TimelineItem.Index
            onClicked: tape.axis = checked ? TimelineItem.Index : TimelineItem.Time
        }
        PushButton {
            text: qsTr("Fit all")
            hint: qsTr("Show the whole recording (scroll to zoom, Shift+scroll to pan)")
            onClicked: tape.showAll()
        }
    }
    GoLive {
        id: goLive
        anchors { right: parent.right; rightMargin: Theme.gapLarge + root.reserved; verticalCenter: play.verticalCenter }
        visible: root.live && root.liveShown
        width: visible ? implicitWidth : 0
        brief: root.free < 640 * Theme.u
        session: root.session
    }
    Tape {
        id: tape
        x: root.flat ? steps.x + (steps.width > 0 ? steps.width + Theme.gapLarge : 0) : Theme.gapLarge
        y: root.flat ? Theme.gap : root.head
        width: (root.flat ? (goLive.visible ? goLive.x : root.free) : root.width) - Theme.gapLarge - x
        height: root.flat ? root.thinHeight - 2 * Theme.gap : root.height - root.head - Theme.gap
        session: root.session
        thin: root.flat
    }
}
