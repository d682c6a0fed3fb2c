// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonRoom arranges the window for a lesson or a puzzle. It closes the drawers, shows the view and the
// inspector tab that each step asks for, and restores everything afterward.
import QtQuick
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Views

Item {
    id: root

    required property LessonPlayer lessons  // may be null
    required property WindowContent content
    required property Panes panes
    required property Pictures pictures
    required property Inspector inspector
    required property Workspaces workspaces

    // Heartbeats are drawn only in the steps that introduce them.
    readonly property string newTerm: content.inLesson ? lessons.stageTerm : ""
    readonly property bool heartbeatsShown: newTerm === qsTr("heartbeats") || newTerm === qsTr("election timeout")
    property int previousMode: WindowContent.FreePlay
    property string arrangedLesson  // its title; a restart of the same lesson keeps the panes
    property var saved: ({})  // how each mode had arranged the window when it was left
    // The tab for which the lesson opened the inspector. It is empty if the student opened the inspector.
    property string lessonTab
    property bool inTask: false
    property string hiddenTab  // the lesson's tab, while an earlier caption is shown

    // A step without a tab gives the stage the full width, but never closes what the student has opened or may need.
    function showStep(view: string, tab: string, task: bool) {
        if (view.length > 0)
            pictures.current = ViewList.indexOf(view)
        const openedByLesson = lessonTab === inspector.tabs[inspector.current]
        if (tab.length > 0) {
            lessonTab = openedByLesson || !panes.inspectorShown ? tab : ""
            inspector.arranging = true
            inspector.open(tab)
            panes.showInspector()
            inspector.arranging = false
        } else if (openedByLesson && (!task || lessonTab === "console")) {
            panes.inspectorShown = panes.inspecting = false
        }
    }

    function restore(mode: int) {
        const kept = saved[mode]
        panes.show(kept.panes)
        panes.stageAlone = kept.stageAlone
        pictures.current = kept.view
        pictures.messageFocus = kept.messageFocus
        inspector.current = kept.tab
        inspector.beside = kept.beside
        lessonTab = kept.lessonTab
        if (content.session.phase === Session.Live)
            workspaces.name = kept.workspace
    }
    function arrange() {
        const wasTemporary = panes.temporary, mode = content.mode
        pictures.partitionTool = false
        if (mode === WindowContent.LessonCopy)
            return
        if (content.titled)
            pictures.forceActiveFocus()  // a text field would take the arrow keys
        const lesson = content.inLesson ? lessons.lesson.title : ""
        if (mode === previousMode && lesson === arrangedLesson)
            return
        arrangedLesson = lesson
        panes.temporary = content.titled
        if (content.inLesson && previousMode === WindowContent.LessonCopy && saved[mode] !== undefined) {
            inspector.arranging = true
            restore(mode)
            inspector.arranging = false
        } else if (content.titled) {
            panes.clear()
            pictures.current = ViewList.indexOf("ring")
            pictures.messageFocus = 0  // only the messages that change something
        } else if (wasTemporary || mode === WindowContent.FreePlay) {
            restore(WindowContent.FreePlay)
        }
    }

    onHeartbeatsShownChanged: {
        if (content.inLesson)
            pictures.messageFocus = heartbeatsShown ? 2 : 0
    }

    Connections {
        target: root.content
        function onAboutToChange() {
            root.previousMode = root.content.mode
            root.saved[root.previousMode] = {
                panes: root.panes.open, stageAlone: root.panes.stageAlone, view: root.pictures.current,
                messageFocus: root.pictures.messageFocus, tab: root.inspector.current, beside: root.inspector.beside,
                lessonTab: root.lessonTab, workspace: root.workspaces.name}
        }
        function onVisitEnded() { delete root.saved[WindowContent.Lesson] }
        function onEntered() { root.arrange() }
    }
    Connections {
        target: root.content.puzzle
        function onOpened() { root.pictures.current = ViewList.indexOf("ring") }
    }
    Connections {
        target: root.panes
        function onInspectorShownChanged() {
            if (!root.panes.inspectorShown)
                root.lessonTab = ""
        }
    }
    Connections {
        target: root.lessons
        function onViewRequested(view: string, tab: string, task: bool) { root.showStep(view, tab, task) }
        function onConsoleRequested(line: string) {
            root.showStep("", "console", true)
            root.inspector.enterInConsole(line)
        }
        function onStateChanged() {
            const state = root.lessons.state
            if (state === LessonPlayer.Reviewing && root.lessonTab.length > 0) {
                root.hiddenTab = root.lessonTab
                root.showStep("", "", false)
            } else if (root.hiddenTab.length > 0) {
                if (root.lessons.active)
                    root.showStep("", root.hiddenTab, true)
                root.hiddenTab = ""
            }
            const taskDone = root.inTask && (state === LessonPlayer.Reading || state === LessonPlayer.Running)
            if (state !== LessonPlayer.Reviewing)
                root.inTask = state === LessonPlayer.Task
            // The questions and the results need the room, but a caption may explain the console's output.
            if ((taskDone && root.lessonTab !== "console") || state === LessonPlayer.Finished)
                root.panes.clear()
            if (root.inTask && root.lessonTab === "console")
                root.inspector.focusConsole()
            // Any other text field would take the arrow keys.
            if (taskDone && !root.inspector.consoleInput?.activeFocus)
                root.pictures.forceActiveFocus()
        }
    }
}
