// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExaminationStatus takes the place of the report while the examination runs, or if it was canceled or failed.
import QtQuick
import Raftarium.Models
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property PostMortem postMortem
    readonly property ProgressTask task: postMortem.examination

    function takeFocus() {
        if (task.running)
            progress.forceActiveFocus(Qt.TabFocusReason)
        else
            again.forceActiveFocus(Qt.TabFocusReason)
    }

    spacing: Theme.gapLarge

    EmptyState {
        width: root.width
        title: root.task.running ? qsTr("Examining the data directories")
            : root.task.canceled ? qsTr("The examination was canceled")
            : root.task.error.length > 0 ? qsTr("Cannot examine the data directories")
            : qsTr("No data directories are open")
        text: root.task.error.length > 0 ? root.task.error : qsTr("Nothing is started, and no file is changed.")
    }
    TaskProgress {
        id: progress
        width: root.width
        task: root.task
        text: qsTr("Reading each member’s database and WAL…")
    }
    PushButton {
        id: again
        objectName: "examineAgain"
        x: (root.width - width) / 2
        visible: root.task.canceled || root.task.error.length > 0
        text: qsTr("Examine again")
        onClicked: root.postMortem.examine()
    }
}
