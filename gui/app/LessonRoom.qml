// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The window while a lesson or the laboratory is open: the picture has the room, and what a step is about is turned to. When the lesson is
// left, all parts are as they were before.
import QtQuick
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Views

Item {
    id: root

    required property LessonPlayer lessons  // may be null
    required property Panes panes
    required property Pictures pictures
    required property Inspector inspector
    required property WindowMode mode
    readonly property bool guided: mode.guided
    property int picture: 0
    property int tab: 0
    property int messages: 0
    // A step that brings one of these words is about heartbeats: there they are drawn, too.
    readonly property string word: mode.inLesson ? lessons.terms[0] ?? "" : ""
    readonly property bool heartbeats: word === qsTr("heartbeats") || word === qsTr("election timeout")

    onGuidedChanged: {
        if (guided) {
            picture = pictures.current
            tab = inspector.current
            panes.clear()
            messages = pictures.messageFocus
            pictures.current = ViewList.indexOf("ring")
            pictures.messageFocus = 0  // the messages that change something
        } else {
            panes.restore()
            pictures.current = picture
            pictures.messageFocus = messages
            inspector.current = tab
        }
    }
    onHeartbeatsChanged: if (mode.inLesson)
        pictures.messageFocus = heartbeats ? 2 : 0
    Connections {
        target: root.lessons
        // A picture without a tab has the room for itself.
        function onViewAsked(picture: string, tab: string) {
            if (picture.length > 0)
                root.pictures.current = ViewList.indexOf(picture)
            if (tab.length > 0) {
                root.inspector.open(tab)
                root.panes.showInspector()
            } else {
                root.panes.inspectorShown = root.panes.inspecting = false
            }
        }
        // The mark sheet needs the room.
        function onChanged() {
            if (root.lessons.standing === LessonPlayer.Ended)
                root.panes.inspectorShown = root.panes.feedShown = root.panes.inspecting = false
        }
    }
}
