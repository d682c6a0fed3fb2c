// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonRoom arranges the window for a lesson, a puzzle or Break Raft. It closes the drawers, shows the view and the
// inspector tab that each step asks for, and restores everything afterward.
import QtQuick
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Views

Item {
    id: root

    required property LessonPlayer lessons  // may be null
    required property WindowMode mode
    required property Panes panes
    required property Pictures pictures
    required property Inspector inspector

    // The arrangement also lasts while the lesson is suspended.
    readonly property bool guided: mode.breakRaft || mode.inPuzzle
                                   || (lessons !== null && (lessons.active || lessons.suspended))
    readonly property bool onCopy: mode.onCopy
    // Heartbeats are drawn only in the steps that introduce them.
    readonly property string newTerm: mode.inLesson ? lessons.stageTerm : ""
    readonly property bool heartbeatsShown: newTerm === qsTr("heartbeats") || newTerm === qsTr("election timeout")
    property int savedView: 0
    property int savedTab: 0
    property var beforeCopy: null  // the lesson's view and inspector tab
    property int savedMessageFocus: 0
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
            inspector.open(tab)
            panes.showInspector()
        } else if (openedByLesson && (!task || lessonTab === "console")) {
            panes.inspectorShown = panes.inspecting = false
        }
    }

    onGuidedChanged: {
        if (guided) {
            savedView = pictures.current
            savedTab = inspector.current
            savedMessageFocus = pictures.messageFocus
            panes.clear()
            pictures.current = ViewList.indexOf("ring")
            pictures.messageFocus = 0  // only the messages that change something
        } else {
            panes.restore()
            pictures.current = savedView
            pictures.messageFocus = savedMessageFocus
            inspector.current = savedTab
        }
    }
    onOnCopyChanged: {
        if (onCopy) {
            beforeCopy = {view: pictures.current, tab: inspector.current, shown: panes.inspectorShown, lessonTab}
        } else if (lessons.active) {
            panes.clear()
            pictures.partitionTool = false
            pictures.current = beforeCopy.view
            pictures.messageFocus = heartbeatsShown ? 2 : 0
            inspector.current = beforeCopy.tab
            panes.inspectorShown = beforeCopy.shown
            lessonTab = beforeCopy.lessonTab
            pictures.forceActiveFocus()  // a text field would take the arrow keys
        }
    }
    onHeartbeatsShownChanged: {
        if (mode.inLesson)
            pictures.messageFocus = heartbeatsShown ? 2 : 0
    }

    Connections {
        target: root.mode.puzzle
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
            if (taskDone)  // a text field would take the arrow keys
                root.pictures.forceActiveFocus()
        }
    }
}
