// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Shows the Keys, WAL or post-mortem workspace in place of the stage.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Rectangle {
    id: root

    required property Session session
    required property string current
    readonly property string file: current === "keys" ? "Keys/KeysWorkspace" : current === "wal" ? "Wal/WalWorkspace"
        : session.offline.postMortem ? "PostMortem/PostMortemWorkspace" : ""

    visible: file.length > 0
    color: Theme.color.window
    onFileChanged: loader.setSource(file.length > 0 ? `qrc:/qt/qml/Raftarium/${file}.qml` : "", { session: session })

    MouseArea { anchors.fill: parent }
    Loader {
        id: loader
        anchors.fill: parent
        anchors.bottomMargin: 30 * Theme.u
        focus: true
    }
}
