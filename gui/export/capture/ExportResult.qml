// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExportResult says where an export was saved, or why it failed.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Dialog {
    id: root

    property bool isFolder: false
    readonly property bool failed: body.length > 0
    signal retryRequested()

    function show(savedPath: string, error: string) {
        command = savedPath
        body = error
        open()
    }

    objectName: "exportResult"
    title: failed ? qsTr("The export failed") : qsTr("The export was saved")
    yes: failed ? qsTr("Try again") : Platform.inBrowser ? "" : qsTr("Open folder")
    cancelText: qsTr("Close")
    onAccepted: {
        const parts = command.split("/").slice(0, isFolder ? undefined : -1)
        if (failed)
            retryRequested()
        else
            Qt.openUrlExternally("file://" + parts.map(encodeURIComponent).join("/"))
    }
}
