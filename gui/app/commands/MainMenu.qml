// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The menu of the window: what has no button of its own.
import QtQuick
import Raftarium.App
import Raftarium.Exercises
import Raftarium.Export
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: root

    required property Session session
    required property Panes panes
    required property Workspaces workspaces
    required property Pictures pictures
    property ExerciseRunner exercises: null
    property bool inspecting: false  // files or a remote cluster are open
    signal openRequested(int page)  // an OpenDialog.Page
    signal sheetAsked()
    signal lessonsAsked()
    signal laboratoryAsked()
    signal guidanceAsked(string what)  // as Guidance.show() has it
    signal exportAsked(int kind)
    signal aboutRequested()
    signal puzzlesRequested()
    signal exerciseRequested(string name)
    signal exerciseFileRequested()
    signal submissionsRequested()

    objectName: "mainMenu"
    onExportAsked: workspaces.show("cluster")  // exports show the stage

    MenuEntry {
        offered: root.inspecting
        text: qsTr("Open files…")
        keys: "Ctrl+O"
        onTriggered: root.openRequested(OpenDialog.File)
    }
    MenuEntry {
        offered: root.inspecting
        text: qsTr("Connect to etcd…")
        onTriggered: root.openRequested(OpenDialog.Address)
    }
    MenuLine { visible: root.inspecting }
    MenuEntry { text: qsTr("Lessons…"); onTriggered: root.lessonsAsked() }
    MenuEntry { text: qsTr("Puzzles…"); onTriggered: root.puzzlesRequested() }
    MenuEntry { text: qsTr("Break Raft…"); onTriggered: root.laboratoryAsked() }
    ExerciseMenu {
        title: qsTr("Exercises")
        exercises: root.exercises?.builtIn ?? null
        ticked: Array.from(root.exercises?.completed ?? [])
        onExerciseChosen: name => root.exerciseRequested(name)

        MenuEntry {
            text: qsTr("Open exercise file…")
            onTriggered: root.exerciseFileRequested()
        }
        MenuEntry {
            text: qsTr("Grade submissions…")
            onTriggered: root.submissionsRequested()
        }
    }
    MenuLine {}
    MenuEntry { text: qsTr("Export handout…"); onTriggered: root.exportAsked(ExportDialog.Handout) }
    PopupMenu {
        title: qsTr("Export")
        MenuEntry { text: qsTr("Screenshot (PNG)…"); onTriggered: root.exportAsked(ExportDialog.Picture) }
        MenuEntry { text: qsTr("Vector image (SVG)…"); onTriggered: root.exportAsked(ExportDialog.Drawing) }
        MenuEntry { text: qsTr("Video…"); onTriggered: root.exportAsked(ExportDialog.Film) }
        MenuEntry { text: qsTr("Recording…"); onTriggered: root.exportAsked(ExportDialog.Recording) }
    }
    MenuLine {}
    ViewMenu {
        panes: root.panes
        pictures: root.pictures
        stageShown: root.workspaces.stageShown
    }
    PopupMenu {
        title: qsTr("Language")
        MenuEntry { text: "English"; isData: true; ticked: root.session.settings.language === "en"; onTriggered: root.session.settings.language = "en" }
        MenuEntry { text: "简体中文"; isData: true; ticked: root.session.settings.language === "zh_CN"; onTriggered: root.session.settings.language = "zh_CN" }
    }
    MenuLine {}
    MenuEntry { text: qsTr("Search commands…"); keys: "Ctrl+K"; onTriggered: root.guidanceAsked("palette") }
    MenuEntry { text: qsTr("Presenter mode"); keys: Platform.inBrowser ? "" : "F5"; onTriggered: root.guidanceAsked("presentation") }
    MenuEntry { text: qsTr("Share with the class…"); onTriggered: root.guidanceAsked("sharing") }
    PopupMenu {
        title: qsTr("Help")
        MenuEntry { text: qsTr("Guide"); keys: "Shift+F1"; onTriggered: root.guidanceAsked("guide") }
        MenuEntry { text: qsTr("Glossary"); keys: "F1"; onTriggered: root.guidanceAsked("glossary") }
        MenuEntry { text: qsTr("Keyboard shortcuts"); keys: "?"; onTriggered: root.sheetAsked() }
        MenuEntry {
            text: qsTr("About Raftarium")
            onTriggered: root.aboutRequested()
        }
    }
    MenuEntry {
        text: qsTr("Quit")
        keys: "Ctrl+Q"
        onTriggered: Qt.quit()
    }
}
