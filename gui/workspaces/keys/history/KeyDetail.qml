// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyDetail shows the selected key in the Keys panel, with its history, its value and its actions.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property KeySource source
    required property KeyHistory history
    required property KeyActs acts
    property bool held: false
    readonly property alias shownValue: value.value
    readonly property bool writes: session.phase !== Session.Replay
    signal moved(real revision)
    signal edit()

    Item {
        id: head
        width: parent.width
        height: Theme.controlHeight
        TextLabel {
            id: name
            width: Math.min(implicitWidth, parent.width - buttons.width - Theme.gap)
            height: parent.height
            text: root.history.keyText
            isData: true
            fixed: true
            font.pixelSize: Theme.titleSize
            font.weight: Font.DemiBold
            elide: Text.ElideMiddle
            HoverHandler { id: nameHover }
            Hint { text: root.history.keyText; isData: true; shown: nameHover.hovered && name.truncated }
        }
        Row {
            id: buttons
            anchors.right: parent.right
            spacing: Theme.gapSmall
            visible: root.writes
            WriteButton {
                session: root.session
                text: qsTr("Edit")
                available: root.source.ready && (value.editable || root.history.b === 0)
                purpose: root.history.b > 0 && !value.editable && !value.reading
                    ? qsTr("This value is too long to edit here. To replace it, import a file.") : ""
                onClicked: root.edit()
            }
            WriteButton {
                session: root.session
                text: qsTr("Delete")
                danger: true
                available: root.source.ready && root.history.newest > 0
                onClicked: deleteDialog.ask()
            }
        }
    }
    Row {
        id: facts
        anchors { top: head.bottom; left: parent.left; right: parent.right }
        height: Theme.bodySize * 1.5
        spacing: Theme.gap
        TextLabel {
            text: root.history.loading ? qsTr("Loading history…")
                : !root.history.written ? ""
                : !root.history.confirmed ? qsTr("The history is incomplete: versions may be missing")
                : root.history.exists ? (root.history.asOf > 0
                    ? qsTr("At revision %4: version %1 · created %2 · modified %3").arg(root.history.version)
                        .arg(String(root.history.created)).arg(String(root.history.modified))
                        .arg(String(root.history.asOf))
                    : qsTr("Now: version %1 · created %2 · modified %3").arg(root.history.version)
                        .arg(String(root.history.created)).arg(String(root.history.modified)))
                : root.history.modified > 0 ? qsTr("Deleted at revision %1").arg(String(root.history.modified))
                : root.history.asOf > 0 && root.history.asOf < root.history.compactRevision
                    ? qsTr("Revision %1 has been compacted").arg(String(root.history.asOf))
                : root.history.truncated
                    ? qsTr("Revision %1 is older than the loaded history").arg(String(root.history.asOf))
                : qsTr("Did not exist at revision %1").arg(String(root.history.asOf))
            quiet: true
            font.pixelSize: Theme.smallSize
            anchors.verticalCenter: parent.verticalCenter
        }
        LeaseRing {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.history.lease.length > 0 && root.history.asOf === 0
            width: 14 * Theme.u
            height: width
            share: lease.share
        }
        TextLabel {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.history.lease.length > 0 && root.history.asOf === 0
            text: lease.seconds >= 0 ? qsTr("%1 s").arg(lease.seconds) : qsTr("lease %1").arg(root.history.lease)
            color: Theme.color.vote
            font.pixelSize: Theme.smallSize
        }
    }
    LeaseClock { id: lease; session: root.visible ? root.session : null; lease: root.history.lease }

    KeyAxisView {
        id: axis
        anchors { top: facts.bottom; topMargin: Theme.gapSmall; left: parent.left; right: parent.right }
        visible: root.history.written
        height: visible ? implicitHeight : 0
        history: root.history
        held: root.held
        onMoved: revision => root.moved(revision)
    }
    ValueView {
        id: value
        anchors.top: axis.bottom
        anchors.topMargin: Theme.gapSmall
        anchors.left: parent.left
        anchors.right: parent.right
        anchors.bottom: acts.top
        anchors.bottomMargin: acts.visible ? Theme.gap : 0
        visible: root.history.written && height > 60 * Theme.u
        source: root.source
        history: root.history
        active: root.visible
    }
    Column {
        id: acts
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
        visible: root.writes && root.history.written
        height: visible ? implicitHeight : 0
        spacing: Theme.gapSmall
        WriteButton {
            session: root.session
            visible: restoreDialog.available
            text: restoreDialog.buttonText
            available: root.source.ready
            onClicked: restoreDialog.ask()
        }
        KeepVersions {  // in a low window the value has its room
            width: parent.width
            history: root.history
            acts: root.acts
            enabled: !root.session.api.readOnly
            visible: root.history.newest > 0 && root.history.keepVersions >= 0 && root.height > 330 * Theme.u
        }
    }
    Column {
        anchors { verticalCenter: parent.verticalCenter; left: parent.left; right: parent.right }
        visible: noVersions.applies
        spacing: Theme.gapLarge
        NoVersions { id: noVersions; width: parent.width; history: root.history }
        WriteButton {
            anchors.horizontalCenter: parent.horizontalCenter
            session: root.session
            visible: root.writes
            text: qsTr("Put")
            primary: true
            onClicked: root.edit()
        }
    }
    ErrorBox {
        anchors { left: parent.left; right: parent.right; top: facts.bottom }
        visible: root.history.error.length > 0 && !root.history.written  // what is known stays, and is read again
        text: qsTr("The key’s history could not be read.")
        server: root.history.error
        onAgain: root.history.refresh()
    }

    RestoreKeyDialog {
        id: restoreDialog
        history: root.history
        acts: root.acts
    }
    DeleteKeyDialog {
        id: deleteDialog
        session: root.session
        history: root.history
    }
}
