// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Watches panel: makes watches, shows how a member serves them, and lists the events that they got.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property bool replays: true  // see Inspector.qml
    readonly property bool live: session.phase === Session.Live

    readonly property var eventColumns: [{title: qsTr("Revision"), width: 60}, {title: qsTr("Event"), width: 56}, {title: qsTr("Key")}, {title: qsTr("Watcher"), width: 104, from: 500},
                                         {title: qsTr("Value"), width: width > 560 * Theme.u ? 160 : 96, from: 420}, {title: qsTr("Latency"), width: 92, right: true}]

    WatchView { id: service; session: root.session; active: root.visible }

    // The events get a third of the room, but shrink to a few rows to keep the streams' switches in view.
    PanelScroll {
        id: upper

        readonly property real usualHeight: root.height - Math.max(root.height * 0.34, 6 * streams.rowHeight)
        readonly property real neededHeight: !streams.visible || list.count === 0 ? 0
            : Math.min(streams.y + streams.rowsHeight, root.height - 3.5 * streams.rowHeight)

        width: parent.width
        height: Math.min(contentHeight, Math.max(usualHeight, neededHeight))

        NewWatch { width: parent.width; visible: root.live; watches: service.own; session: root.session }
        Column {
            width: parent.width
            spacing: Theme.gapSmall
            Flow {
                width: parent.width
                spacing: Theme.gapSmall
                TextLabel { height: Theme.controlHeight * 0.8; text: qsTr("Watchers on"); quiet: true }
                Repeater {
                    model: service.members
                    PushButton {
                        required property watchMemberRow row
                        implicitHeight: Theme.controlHeight * 0.8
                        leftPadding: 0
                        rightPadding: 0
                        implicitWidth: contentItem.implicitWidth + 2 * Theme.gap
                        text: qsTr("%1: %2").arg(row.name).arg(row.watches < 0 ? "?" : row.watches)
                        checked: row.name === service.member
                        hint: row.watches < 0 ? "" : qsTr("%1 serves %n watches", "", row.watches).arg(row.name)
                        onClicked: root.session.roster.select(row.name)
                    }
                }
            }
            WatchPools { id: pools; width: parent.width; view: service; visible: !service.hidden }
            TextLabel {
                width: parent.width
                visible: service.hidden
                text: qsTr("%1’s watchers are unknown because etcd does not report them.").arg(service.member)
                quiet: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
            }
        }
        WatchStreams {
            id: streams
            width: parent.width
            view: service
            note: !pools.behind || service.hidden ? ""
                : qsTr("Events are never dropped. If a watcher falls behind, it receives the events later, in order.")
        }
    }
    TableHead {
        id: places
        anchors { top: upper.bottom; topMargin: Theme.gapLarge }
        width: parent.width
        columns: root.eventColumns
    }
    ListView {
        id: list
        objectName: "watchEvents"
        anchors { left: parent.left; right: parent.right; top: places.bottom; bottom: parent.bottom }
        clip: true
        model: service.events
        cacheBuffer: 0  // rows made ahead would be asked for when the list has already become shorter
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }

        delegate: Item {
            id: event
            required property int index
            required property var revision
            required property string key
            required property string value
            required property string previous
            required property string took
            required property string heard
            required property bool deleted
            required property bool old
            readonly property bool selected: root.session.links.revision === revision

            width: list.width
            height: Theme.bodySize * 1.8
            activeFocusOnTab: true
            Accessible.role: Accessible.ListItem
            Accessible.name: qsTr("%1: %2").arg(String(revision)).arg(key)
            Keys.onReturnPressed: service.select(index)

            Rectangle {
                anchors.fill: parent
                radius: Theme.radiusSmall
                color: event.selected ? Theme.color.selection : over.hovered ? Theme.color.hover : "transparent"
                border.width: event.activeFocus ? 1 : 0
                border.color: Theme.color.accent
            }
            HoverHandler { id: over }
            TapHandler { onTapped: service.select(event.index) }
            TableCell { at: places.places[0]; text: event.revision; isData: true; fixed: true }
            TableCell { at: places.places[1]; text: event.deleted ? qsTr("delete") : qsTr("put"); color: event.deleted ? Theme.color.danger : Theme.color.text }
            TableCell { at: places.places[2]; text: event.key; isData: true; fixed: true; elide: Text.ElideMiddle }
            TableCell { at: places.places[3]; text: event.heard; isData: true; fixed: true; quiet: true; elide: Text.ElideMiddle }
            TableCell {
                at: places.places[4]
                isData: !event.deleted || event.previous.length === 0
                fixed: true
                quiet: true
                text: event.deleted ? (event.previous.length > 0 ? qsTr("was %1").arg(event.previous) : "") : event.value
            }
            TableCell { at: places.places[5]; text: event.old ? qsTr("history") : event.took; isData: !event.old; quiet: event.old; fixed: !event.old }
        }
    }
    Column {
        id: empty
        readonly property real room: root.height - y
        anchors { top: places.bottom; topMargin: Theme.gapLarge; horizontalCenter: parent.horizontalCenter }
        width: parent.width
        spacing: Theme.gapLarge
        visible: list.count === 0
        EmptyState {
            id: advice
            anchors.horizontalCenter: parent.horizontalCenter
            title: service.own.connecting ? qsTr("Starting the watch")
                 : service.own.active ? qsTr("Waiting for a change") : qsTr("No events yet")
            text: service.own.connecting ? qsTr("No node has confirmed the watch yet, so it may miss changes made now.")
                : service.own.active ? qsTr("Put or delete a watched key to see an event.")
                : root.live ? qsTr("Enter a key prefix and press Watch. Start at revision 1 to replay history.")
                : service.hidden ? qsTr("The recording does not include the events that etcd delivered.")
                            : qsTr("Events delivered in the last 60 s appear here.")
        }
        PushButton {
            anchors.horizontalCenter: parent.horizontalCenter
            visible: root.live && !service.own.active && service.suggestion.length > 0
                     && advice.height + empty.spacing + height <= empty.room
            text: qsTr("Watch %1").arg(service.suggestion)
            onClicked: service.own.start(service.suggestedPrefix, WatchModel.Prefix, TypedBytes.bytes("", TypedBytes.Text), 0)
        }
    }
}
