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
    readonly property OpenDialog dialog: openDialog.item as OpenDialog  // null until it is first shown

    function show(page: int) { openDialog.load().show(page) }
    function saveSnapshot() { snapshotDialog.load().ask() }
    function saveSituation() {
        situationFile.text = session.rewind.suggestedFile()
        situation.open()
        situationFile.forceActiveFocus()
    }
    function askToWrite() { writing.open() }

    // qmllint disable unqualified
    LazyLoader {
        id: openDialog
        sourceComponent: OpenDialog { opener: root.opener }
    }
    LazyLoader {
        id: snapshotDialog
        sourceComponent: SnapshotDialog { session: root.session }
    }
    // qmllint enable unqualified
    Timer {  // shows a slow connection attempt that began elsewhere, so that the user can cancel it
        interval: 400
        running: root.opener.connecting && !(root.dialog?.opened && root.dialog.page === OpenDialog.Address)
        onTriggered: root.show(OpenDialog.Address)
    }
    Dialog {
        id: situation
        objectName: "situationDialog"
        width: Math.min(600 * Theme.u, root.width - 4 * Theme.gapLarge)
        title: qsTr("Save situation")
        body: root.session.rewind.continuesFromHere
              ? qsTr("The cluster goes back to the moment on the screen, and that moment is saved with its data, "
                     + "faults and clients. What followed is kept as a branch.")
              : qsTr("The file holds this moment with its data, faults and clients, everything that led to it, and the "
                     + "branches. It reopens paused, here or on another computer.")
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
    Shortcut { sequence: "Ctrl+O"; onActivated: root.dialog?.opened ? root.dialog.close() : root.show(OpenDialog.File) }
    Connections {
        target: root.opener
        function onChanged() {
            if (root.opener.error.length > 0 && !root.dialog?.opened)
                root.session.actions.say(root.opener.error, "", true)
        }
        function onSnapshotFound(path: string) { openDialog.load().showSnapshot(path) }
        function onUnknownFound(path: string) { openDialog.load().showPath(path) }
        function onRemoteInputNeeded(input: int) { openDialog.load().askForInput(input) }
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
