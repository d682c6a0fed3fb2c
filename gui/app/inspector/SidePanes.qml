// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SidePanes stacks the presenter's notes, the inspector and the event feed to the right of the stage.
import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

T.SplitView {
    id: root

    readonly property Session session: content.session
    required property CommandList commands
    required property LessonPlayer lessons  // may be null
    required property WindowContent content
    required property Panes panes
    property bool presenting: false
    property bool guided: false  // the user cannot leave for another workspace
    property bool wide: false    // there is room for two inspector tabs side by side
    property alias tab: inspectorPane.current
    property alias tabBeside: inspectorPane.beside
    readonly property Inspector inspector: inspectorPane

    signal otherScreenRequested()

    visible: !panes.stageAlone && (panes.inspectorShown || (panes.feedShown && !panes.inspecting) || presenting)
    orientation: Qt.Vertical
    handle: SplitHandle {}

    // qmllint disable unqualified
    LazyLoader {
        visible: root.presenting
        needed: root.presenting
        T.SplitView.fillHeight: !root.panes.inspectorShown
        T.SplitView.preferredHeight: root.height * 0.4
        T.SplitView.minimumHeight: 120 * Theme.u
        sourceComponent: PresenterNotes {
            presenting: root.presenting
            session: root.session
            content: root.content
            lessons: root.lessons
            otherScreen: Application.screens.length > 1
            commands: root.commands
            onMoved: root.otherScreenRequested()
        }
    }
    Inspector {
        id: inspectorPane
        visible: root.panes.inspectorShown
        T.SplitView.fillHeight: true
        T.SplitView.minimumHeight: 200 * Theme.u
        session: root.session
        guided: root.guided
        wide: root.panes.inspecting && root.wide
    }
    LazyLoader {
        visible: root.panes.feedShown && !root.panes.inspecting
        T.SplitView.fillHeight: !root.panes.inspectorShown && !root.presenting
        T.SplitView.preferredHeight: 280 * Theme.u
        T.SplitView.minimumHeight: 100 * Theme.u
        needed: visible
        sourceComponent: Feed { session: root.session }
    }
    // qmllint enable unqualified
    Connections {
        target: root.session.selection
        function onTabAsked() { root.panes.showInspector() }
    }
}
