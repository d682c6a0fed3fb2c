// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterPage lays out the cluster workspace: the controls, the stage with its caption, the side panes and the
// timeline. It fills the window. Sizes depend on the window, the open panes and the scale, but never on any text.
import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Exercises
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property ClusterOpener opener
    required property SecondCluster second   // may be null
    required property LessonPlayer lessons   // may be null
    required property Laboratory laboratory  // may be null
    required property WindowMode mode
    required property Panes panes
    required property color color
    required property real spacing
    property real headerHeight: 0
    property real sidebarWidth: 0  // the room that an exercise's task panel takes on the left
    property bool low: false       // the window is not very tall
    property bool bare: false      // hides the controls on the stage
    property bool preparing: false
    property bool presenting: false
    property bool guided: false    // the user cannot leave for another workspace
    property alias stageCovered: captionedStage.covered
    property alias picture: captionedStage.picture
    property alias tab: side.tab
    property alias tabBeside: side.tabBeside

    readonly property real margin: mode.sheet ? 56 * Theme.u : panes.stageAlone ? Theme.gap : Theme.gapLarge
    readonly property real bottomMargin: mode.sheet ? Theme.gapLarge : margin
    // While the inspector shows two tabs, the timeline is a single row across the whole window.
    readonly property bool spread: panes.inspecting && !panes.stageAlone && side.inspector.two
    readonly property CaptionedStage scene: captionedStage
    readonly property Pictures pictures: captionedStage.pictures
    readonly property Inspector inspector: side.inspector
    readonly property Timeline timeline: timelineBar
    readonly property StepButtons stepButtons: stepControls

    signal openRequested()
    signal wipeRequested(string node)
    signal removeRequested(string node)
    signal termClicked(string term)
    signal endPresentationRequested()
    signal otherScreenRequested()

    T.SplitView {
        id: parts
        anchors.fill: parent
        anchors.leftMargin: root.sidebarWidth > 0 ? Theme.gapLarge + root.sidebarWidth : root.margin
        anchors.rightMargin: root.margin
        anchors.topMargin: Math.max(Theme.gap, root.headerHeight)
        anchors.bottomMargin: root.spread ? root.margin + timelineBar.height + root.spacing : root.bottomMargin
        orientation: Qt.Horizontal
        handle: SplitHandle { upright: true }

        Item {
            id: stageSide

            readonly property real minWidth: (root.spread || root.sidebarWidth > 0 ? 380 : 480) * Theme.u

            T.SplitView.fillWidth: true
            T.SplitView.minimumWidth: minWidth

            Controls {
                id: controls
                visible: root.panes.controlsShown && !root.panes.inspecting && !root.panes.stageAlone
                         && root.session.phase !== Session.Replay
                anchors.left: parent.left
                anchors.top: parent.top
                anchors.bottom: timelineRoom.top
                anchors.bottomMargin: root.spacing
                width: 232 * Theme.u
                offersWrite: root.mode.current !== WindowMode.Free
                session: root.session
            }
            CaptionedStage {
                id: captionedStage
                anchors.left: controls.visible ? controls.right : parent.left
                anchors.leftMargin: controls.visible ? root.spacing : 0
                anchors.right: parent.right
                anchors.top: parent.top
                anchors.bottom: under.top
                color: root.color
                session: root.session
                second: root.second
                lessons: root.lessons
                laboratory: root.laboratory
                mode: root.mode
                panes: root.panes
                spacing: root.spacing
                low: root.low
                bare: root.bare
                empty: stateScreen.needed
                preparing: root.preparing
                onWipeRequested: node => root.wipeRequested(node)
                onRemoveRequested: node => root.removeRequested(node)
                onTermClicked: term => root.termClicked(term)
            }
            StateScreen {
                id: stateScreen
                anchors.fill: captionedStage
                anchors.topMargin: captionedStage.caption.height + Theme.gap
                anchors.bottomMargin: root.spacing
                session: root.session
                opener: root.opener
                replaced: root.preparing
                onOpenAsked: root.openRequested()
                onAgain: root.opener.openAgain()
                onNewCluster: root.opener.openNew(5)
            }
            PreparingScreen {
                anchors.fill: stateScreen
                anchors.bottomMargin: -root.spacing - timelineRoom.height
                visible: root.preparing
                lessons: root.lessons
            }
            // This shows Break Raft's steps, or the event feed while the inspector takes the window's full height.
            Loader {
                id: under
                anchors.left: parent.left
                anchors.right: parent.right
                anchors.bottom: timelineRoom.top
                anchors.bottomMargin: active && !root.mode.breakRaft ? root.spacing : 0
                height: (item as LaboratorySteps)?.implicitHeight
                        ?? (active ? Math.min(250 * Theme.u, parent.height * 0.3) : 0)
                active: root.mode.breakRaft || (root.panes.inspecting && root.panes.feedShown && !root.panes.stageAlone)
                sourceComponent: root.mode.breakRaft ? scheduleSteps : feed
            }
            Item {
                id: timelineRoom
                anchors.left: parent.left
                anchors.right: parent.right
                anchors.bottom: parent.bottom
                height: root.spread ? 0 : timelineBar.height
            }
        }
        SidePanes {
            id: side

            readonly property real idealWidth: root.spread ? 1004
                                             : root.panes.inspecting ? 620
                                             : root.panes.narrow ? 340 : 420

            T.SplitView.preferredWidth: Math.min(idealWidth * Theme.u, parts.width - stageSide.minWidth - 2 * Theme.gap)
            T.SplitView.minimumWidth: 260 * Theme.u
            session: root.session
            lessons: root.lessons
            mode: root.mode
            panes: root.panes
            presenting: root.presenting
            guided: root.guided
            wide: root.width - root.sidebarWidth >= 1280 * Theme.u
            onEndPresentationRequested: root.endPresentationRequested()
            onOtherScreenRequested: root.otherScreenRequested()
        }
    }

    Timeline {
        id: timelineBar
        x: parts.x
        y: root.height - root.bottomMargin - height
        width: root.spread ? parts.width : stageSide.width
        height: root.mode.breakRaft ? 0 : root.mode.sheet ? 80 * Theme.u
              : root.mode.inPuzzle ? Theme.controlHeight + 3 * Theme.gap : implicitHeight
        visible: !root.mode.sheet && !root.mode.breakRaft && !root.mode.inPuzzle && !root.preparing
        thin: !root.panes.lanesShown || root.panes.stageAlone || root.spread
        room: root.height * 0.3
        hits: root.pictures.hits
        session: root.session
        reserved: stepControls.visible ? stepControls.width + Theme.gap : 0
        inLesson: root.mode.inLesson
        feedShown: root.panes.feedShown
        onBackRequested: stepControls.goBack()
        onForwardRequested: stepControls.goOn()
        onFeedToggled: root.panes.toggleFeed()
        onLanesToggled: root.panes.lanesShown = !root.panes.lanesShown
    }
    Binding {
        target: root.session.time
        property: "viewOnly"
        restoreMode: Binding.RestoreNone
        value: (root.second?.session ?? null) !== null
    }
    Binding {
        target: root.session.time
        property: "freePlay"
        restoreMode: Binding.RestoreNone
        value: root.mode.current === WindowMode.Free
    }
    StepButtons {
        id: stepControls
        anchors.right: timelineBar.right
        anchors.rightMargin: root.mode.sheet ? 0 : Theme.gapLarge
        anchors.top: timelineBar.top
        anchors.topMargin: ((timelineBar.flat || root.mode.sheet ? timelineBar.height : timelineBar.head) - height) / 2
        session: root.session
        mode: root.mode
        caption: captionedStage.caption.story
        lessons: root.lessons
        laboratory: root.mode.breakRaft ? root.laboratory : null
        brief: timelineBar.width < 1020 * Theme.u
        asksBeside: captionedStage.sidePanelOpen
        visible: root.mode.inLesson && !root.preparing
                 && (!root.mode.sheet || root.lessons.state !== LessonPlayer.Finished)
    }
    // Qt 6.4's Loader cannot take components from a bound file.
    // qmllint disable unqualified
    Loader {
        active: root.mode.sheet && !root.preparing
        anchors.fill: timelineBar
        sourceComponent: SheetFooter {
            lessons: root.lessons
            stepButtons: stepControls
        }
    }
    Loader {
        active: root.mode.inPuzzle
        anchors.fill: timelineBar
        sourceComponent: PlayedMoves { puzzle: root.mode.puzzle }
    }
    Component {
        id: feed
        Feed { session: root.session }
    }
    Component {
        id: scheduleSteps
        LaboratorySteps {
            laboratory: root.laboratory
            low: root.height < 860 * Theme.u
        }
    }
    // qmllint enable unqualified

    LessonRoom {
        lessons: root.lessons
        mode: root.mode
        panes: root.panes
        pictures: root.pictures
        inspector: root.inspector
    }
}
