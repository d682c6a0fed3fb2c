// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog stays open while keys are being exported. Closing it cancels the export.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Dialog {
    id: root

    required property KeyActs acts
    readonly property bool running: acts.exporting

    function closeIfDone() {
        if (running)
            return
        answered = true
        close()
    }

    title: qsTr("Reading… %Ln keys so far", "", acts.exported)
    onRunningChanged: closeIfDone()
    onOpened: closeIfDone()
    onRejected: acts.cancelExport()
}
