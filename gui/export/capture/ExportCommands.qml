// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These commands ask for each kind of export.
import QtQuick
import Raftarium.Export
import Raftarium.Models
import Raftarium.Widgets

CommandGroup {
    id: root

    signal requested(int kind)  // an ExportDialog.Kind

    title: qsTr("Export")
    when: session.phase === Session.Live || session.phase === Session.Replay
    needsStage: true

    Command {
        name: "handout"
        title: qsTr("Export handout…")
        words: qsTr("save film open page handout hand-out")
        menus: ["main"]
        onTriggered: root.requested(ExportDialog.Handout)
    }
    Command { name: "exportMenu"; title: qsTr("Export"); menus: ["main"]; submenu: "export" }
    Command {
        name: "screenshot"
        title: qsTr("Screenshot (PNG)…")
        menus: ["export"]
        onTriggered: root.requested(ExportDialog.Picture)
    }
    Command {
        name: "vectorImage"
        title: qsTr("Vector image (SVG)…")
        menus: ["export"]
        onTriggered: root.requested(ExportDialog.Drawing)
    }
    Command {
        name: "video"
        title: qsTr("Video…")
        words: qsTr("save film video")
        menus: ["export"]
        onTriggered: root.requested(ExportDialog.Film)
    }
    Command {
        name: "recording"
        title: qsTr("Recording…")
        words: qsTr("save film open replay")
        menus: ["export"]
        onTriggered: root.requested(ExportDialog.Recording)
    }
}
