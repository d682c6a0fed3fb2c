// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item hosts the ways to open something: the Open dialog, its shortcut, and drag and drop.
import QtQuick
import Raftarium.App
import Raftarium.Files
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme

Item {
    id: root

    required property Session session
    required property ClusterOpener opener

    readonly property alias rights: remoteAccess

    function show(page: int) { dialog.show(page) }
    function saveSnapshot() { snapshot.ask() }
    function saveSituation() {
        situationFile.text = session.rewind.suggestedFile()
        situation.open()
        situationFile.forceActiveFocus()
    }
    function askToWrite() { writing.open() }

    OpenDialog { id: dialog; opener: root.opener }
    SnapshotDialog { id: snapshot; session: root.session }
    Dialog {
        id: situation
        objectName: "situationDialog"
        width: Math.min(600 * Theme.u, root.width - 4 * Theme.gapLarge)
        title: qsTr("Save situation")
        body: root.session.rewind.continuesFromHere
              ? qsTr("The cluster goes back to the moment on the screen, and that moment is saved with its data, "
                     + "faults and clients. What followed is kept as a branch.")
              : qsTr("The file holds this moment with its data, faults and clients, and everything that led to it. It "
                     + "reopens paused, here or on another computer.")
        yes: qsTr("Save")
        ready: situationFile.text.trim().length > 0
        onAccepted: root.session.rewind.save(situationFile.text)

        PathField {
            id: situationFile
            width: parent.width
            saves: true
            placeholderText: qsTr("file")
            onAccepted: situation.accept()
        }
    }
    Dialog {
        id: writing
        objectName: "writingDialog"
        title: qsTr("Allow writes to this remote cluster?")
        body: qsTr("This cluster is open in read-only mode. If you allow writes, your puts, deletes and compactions "
            + "will affect all of its users. Writes stay enabled until you turn them off in the menu or close the "
            + "cluster.")
        yes: qsTr("Allow writes")
        danger: true
        onAccepted: remoteAccess.writes = true
    }
    RemoteAccess { id: remoteAccess; session: root.session }
    Shortcut { sequence: "Ctrl+O"; onActivated: dialog.opened ? dialog.close() : dialog.show(OpenDialog.File) }
    Connections {
        target: root.opener
        function onChanged() {
            if (root.opener.error.length > 0 && !dialog.opened)
                root.session.actions.say(root.opener.error, "", true)
        }
    }
    DropArea {
        id: area
        anchors.fill: parent
        keys: ["text/uri-list"]
        onDropped: drop => {
            if (drop.urls.length === 0)
                return
            drop.accept(Qt.CopyAction)
            root.opener.openPaths(Array.from(drop.urls, url => String(url)))
        }
    }
    Rectangle {
        anchors { fill: parent; margins: Theme.gap }
        visible: area.containsDrag
        radius: Theme.radius
        color: Qt.alpha(Theme.color.window, 0.88)
        border.width: 3
        border.color: Theme.color.accent
        Column {
            anchors.centerIn: parent
            spacing: Theme.gap
            TextLabel {
                anchors.horizontalCenter: parent.horizontalCenter
                text: qsTr("Drop to open")
                font.pixelSize: Theme.captionSize
                font.weight: Font.DemiBold
            }
            TextLabel {
                anchors.horizontalCenter: parent.horizontalCenter
                text: qsTr("A situation, a recording, a snapshot, a WAL, data directories or a cluster folder")
                quiet: true
            }
        }
    }
}
