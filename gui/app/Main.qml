// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The main window: header; the sentence over its picture, between the drawers; the timeline. All sizes follow from the
// window, the open drawers and the scale, never from a text.
import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Browser
import Raftarium.Exercises
import Raftarium.Export
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Views
import Raftarium.Widgets

T.ApplicationWindow {
    id: window

    required property Session session
    required property ClusterOpener opener
    property SecondCluster second: null  // a copy that runs beside it
    property LessonPlayer lessons: null
    property BrowserState browserState: null
    property ClusterVisit visit: null
    property Laboratory laboratory: null
    property ExerciseRunner exercises: null
    property GradeBook grades: null
    readonly property WindowMode mode: WindowMode {
        lessons: window.lessons
        laboratory: window.laboratory
        exerciseActive: window.exercises?.active ?? false
    }
    // A lesson is setting up its cluster, so the stage and the timeline are hidden.
    readonly property bool preparing: (lessons?.preparing ?? false) && session.phase !== Session.Failed
    readonly property bool lessonLayoutMoving: lesson.moving || ((lessonCaption.item as LessonCaption)?.moving ?? false)
    property alias workspace: workspaces.current
    readonly property alias workspaceItem: workspaces.currentItem
    property bool presenting: false  // the class has a window of its own
    readonly property real space: Theme.gap * (low ? 1 : 1.5)  // between two parts
    readonly property bool narrow: width - (sidebar.visible ? sidebar.fullWidth : 0) < 1240 * Theme.u
    readonly property bool low: height < 760 * Theme.u
    property alias picture: stage.current
    property alias tab: inspector.current
    property alias tabBeside: inspector.beside
    property alias inspecting: panes.inspecting
    property bool bare: false               // nothing on the picture but the picture
    readonly property Item scenery: scene   // the picture with its caption
    property alias controlsShown: panes.controlsShown
    property alias inspectorShown: panes.inspectorShown
    property alias feedShown: panes.feedShown

    function openExercise(name: string) { exercises?.open(name) }
    function openExerciseFile() { exerciseDialogs.openExerciseFile() }
    function openSubmissions() { exerciseDialogs.openSubmissions() }

    width: 1600
    height: 1000
    minimumWidth: Math.min(900, Screen.desktopAvailableWidth)
    minimumHeight: Math.min(600, Screen.desktopAvailableHeight)
    visible: true
    title: session.clusterName.length > 0 ? qsTr("%1 – Raftarium").arg(session.clusterName) : "Raftarium"
    color: window.mode.sheet ? Theme.color.stage : Theme.color.window

    Awake { on: window.presenting || window.mode.guided }
    FramePulse { id: pulse; session: window.session }
    Binding { target: Theme; property: "room"; value: Math.min(window.width / 900, window.height / 600) }
    FrameAnimation {
        running: pulse.smooth && ((workspaces.stageShown && !lists.coversWindow) || window.presenting)
        onTriggered: pulse.beat()
    }
    Panes { id: panes; settings: window.session.settings; narrow: window.narrow }

    Header {
        id: header
        onWritesRequested: openHost.askToWrite()
        anchors { left: parent.left; right: parent.right; top: parent.top; leftMargin: Theme.gapLarge; rightMargin: Theme.gapLarge }
        height: panes.stageAlone && workspaces.stageShown ? 0 : implicitHeight
        visible: height > 0 && !window.mode.sheet
        workspace: workspaces.current
        postMortemVersion: workspaces.postMortemItem?.etcdVersion ?? ""
        onWorkspaceRequested: name => workspaces.show(name)
        session: window.session
        mode: window.mode
        caption: caption.story
        lessons: window.lessons
        laboratory: window.laboratory
        controlsShown: panes.controlsShown
        inspectorShown: panes.inspectorShown
        feedShown: panes.feedShown
        inspecting: panes.inspecting
        onMenuAsked: beside => menu.popup(beside, 0, beside.height)
        onSheetAsked: sheet.open()
        onSaveAsked: exportDialog.ask(ExportDialog.Recording)
        onControlsAsked: panes.toggleControls()
        onInspectorAsked: panes.toggleInspector()
        onFeedAsked: panes.toggleFeed()
        onInspectAsked: panes.toggleInspecting()
    }

    Loader {
        active: window.mode.sheet
        anchors { fill: header; leftMargin: parts.margin - Theme.gapLarge; rightMargin: parts.margin - Theme.gapLarge }
        sourceComponent: SheetHeader { lessons: window.lessons }  // qmllint disable unqualified
    }

    ExerciseSidebar {
        id: sidebar
        x: Theme.gapLarge
        y: Math.max(header.height, Theme.gap)
        height: window.height - y - parts.margin
        z: 1
        windowWidth: window.width
        workspaceWidthMin: (workspaces.stageShown ? (panes.sideShown ? 760 : 0) : 880) * Theme.u
        runner: window.exercises
        grades: window.grades
    }
    ExerciseDialogs {
        id: exerciseDialogs
        runner: window.exercises
        grades: window.grades
    }

    // The inspector has two tabs: the timeline is one row under all of the window.
    readonly property bool spread: panes.inspecting && !panes.stageAlone && inspector.two
    T.SplitView {
        id: parts
        visible: workspaces.stageShown
        readonly property real margin: window.mode.sheet ? 56 * Theme.u : panes.stageAlone ? Theme.gap : Theme.gapLarge
        anchors { fill: parent; margins: margin; topMargin: panes.stageAlone ? Theme.gap : header.height; bottomMargin: window.spread ? margin + timeline.height + window.space : window.mode.sheet ? Theme.gapLarge : margin }
        anchors.leftMargin: sidebar.visible ? sidebar.x + sidebar.reservedWidth : margin
        orientation: Qt.Horizontal
        handle: SplitHandle { upright: true }

        Item {
            id: pictureSide
            T.SplitView.fillWidth: true
            readonly property real leastWidth: (window.spread || sidebar.visible ? 380 : 480) * Theme.u
            T.SplitView.minimumWidth: leastWidth

            Controls {
                id: controls
                visible: panes.controlsShown && !panes.inspecting && !panes.stageAlone && window.session.phase !== Session.Replay
                anchors { left: parent.left; top: parent.top; bottom: foot.top; bottomMargin: window.space }
                width: 232 * Theme.u
                session: window.session
                partitionTool: stage.partitionTool
                onPartitionToolAsked: stage.partitionTool = !stage.partitionTool
            }
            Rectangle {
                id: scene
                anchors { left: controls.visible ? controls.right : parent.left; leftMargin: controls.visible ? window.space : 0; right: parent.right; top: parent.top; bottom: under.top }
                color: window.color
                Pictures {
                    id: stage
                    anchors { left: parent.left; leftMargin: broken.before; top: caption.bottom; topMargin: Theme.gap; bottom: why.top; bottomMargin: window.space }
                    width: beside.active ? (parent.width - window.space) / 2
                                         : parent.width - lesson.width - broken.before - broken.after
                    session: window.session
                    visible: !blank.visible && !window.preparing
                    bare: window.bare || exportDialog.working
                    second: broken.before > 0
                    teaching: window.mode.guided
                    valuesShown: panes.valuesShown
                    onValuesAsked: shown => panes.valuesShown = shown
                    looks: window.mode.breakRaft ? window.laboratory.looks
                         : window.mode.inLesson ? window.lessons.looks : panes.valuesShown ? ["values", "value"] : []
                    onWipeAsked: node => questions.askWipe(node)
                    onRemoveAsked: node => questions.askRemove(node)
                }
                // Where the feed is open, it answers there.
                Loader {
                    id: why
                    active: window.session.why.open && !panes.feedShown && !blank.visible
                    anchors { left: parent.left; right: parent.right; bottom: parent.bottom; bottomMargin: active ? window.space : 0 }
                    height: active ? Math.min((item as WhySheet)?.implicitHeight ?? 0, parent.height * 0.36) : 0
                    sourceComponent: WhySheet { session: window.session }  // qmllint disable unqualified
                }
                Loader {
                    id: beside
                    active: window.second !== null && window.second.session !== null
                    anchors { left: stage.right; leftMargin: window.space; right: parent.right; top: stage.top; bottom: stage.bottom }
                    sourceComponent: Beside { second: window.second; session: window.second.session; picture: stage.current }  // qmllint disable unqualified
                }
                LessonSidePanel {
                    id: lesson
                    anchors.right: parent.right
                    anchors.top: stage.top
                    anchors.bottom: stage.bottom
                    lessons: window.lessons
                    session: window.session
                    panelWidth: Math.min(Math.max(440 * Theme.u, 0.28 * scene.width), 0.5 * scene.width)
                    spacing: window.space
                    showsResults: window.mode.current === WindowMode.Lesson && !beside.active
                    showsSteps: showsResults && scene.width >= 1180 * Theme.u
                }
                Loader {
                    id: broken
                    readonly property real before: (item as LaboratoryScene)?.before ?? 0
                    readonly property real after: (item as LaboratoryScene)?.after ?? 0
                    active: window.mode.breakRaft && !blank.visible
                    anchors { left: parent.left; right: parent.right; top: stage.top; bottom: stage.bottom }
                    sourceComponent: LaboratoryScene { laboratory: window.laboratory; pictures: stage }  // qmllint disable unqualified
                }
                Loader {
                    active: window.mode.breakRaft
                    anchors.fill: caption
                    sourceComponent: LaboratoryCaption { laboratory: window.laboratory; low: window.low }  // qmllint disable unqualified
                }
                Loader {
                    id: lessonCaption
                    active: window.mode.inLesson
                    anchors.fill: caption
                    // qmllint disable unqualified
                    sourceComponent: LessonCaption {
                        lessons: window.lessons
                        low: window.low
                        sheet: window.mode.sheet
                        showsQuestions: !lesson.showsSteps
                        clusterEvent: caption.story.event
                        onTermClicked: term => guidance.explain(term)
                    }
                    // qmllint enable unqualified
                }
                CaptionBand {
                    id: caption
                    anchors { left: parent.left; right: parent.right; top: parent.top }
                    low: window.low
                    height: (lessonCaption.item as LessonCaption)?.implicitHeight ?? implicitHeight
                    visible: !window.mode.guided
                    session: window.session
                    instruction: stage.partitionTool ? qsTr("Drag a line between nodes to partition them.") : ""
                }
            }
            StateScreen {
                id: blank
                anchors { fill: scene; topMargin: caption.height + Theme.gap; bottomMargin: window.space }
                session: window.session
                opener: window.opener
                replaced: window.preparing
                onOpenAsked: openHost.show(OpenDialog.File)
                onAgain: window.opener.openAgain()
                onNewCluster: window.opener.openNew(5)
            }
            PreparingScreen {
                anchors.fill: blank
                anchors.bottomMargin: -window.space - foot.height
                visible: window.preparing
                lessons: window.lessons
            }
            // The inspector is as high as the window: what happened stands here.
            Loader {
                id: under
                anchors { left: parent.left; right: parent.right; bottom: foot.top; bottomMargin: active && !window.mode.breakRaft ? window.space : 0 }
                height: (item as LaboratorySteps)?.implicitHeight ?? (active ? Math.min(250 * Theme.u, parent.height * 0.3) : 0)
                active: window.mode.breakRaft || (panes.inspecting && panes.feedShown && !panes.stageAlone)
                sourceComponent: window.mode.breakRaft ? scheduled : happened
                Component { id: happened; Feed { session: window.session } }  // qmllint disable unqualified
                Component { id: scheduled; LaboratorySteps { laboratory: window.laboratory; low: window.height < 860 * Theme.u } }  // qmllint disable unqualified
            }
            Item {
                id: foot  // the place of the timeline
                anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
                height: window.spread ? 0 : timeline.height
            }
        }
        T.SplitView {
            visible: !panes.stageAlone && (panes.inspectorShown || (panes.feedShown && !panes.inspecting) || window.presenting)
            // No wider than the picture leaves room for.
            T.SplitView.preferredWidth: Math.min((window.spread ? 1004 : panes.inspecting ? 620 : window.narrow ? 340 : 420) * Theme.u, parts.width - pictureSide.leastWidth - 2 * Theme.gap)
            T.SplitView.minimumWidth: 260 * Theme.u
            orientation: Qt.Vertical
            handle: SplitHandle {}

            PresenterNotes {
                visible: window.presenting
                T.SplitView.fillHeight: !panes.inspectorShown
                T.SplitView.preferredHeight: parent.height * 0.4
                T.SplitView.minimumHeight: 120 * Theme.u
                session: window.session
                mode: window.mode
                lessons: window.lessons
                otherScreen: Application.screens.length > 1
                onEnded: window.presenting = false
                onMoved: (presenter.item as PresenterWindow)?.moveToOtherScreen()
            }
            Inspector {
                id: inspector
                visible: panes.inspectorShown
                T.SplitView.fillHeight: true
                T.SplitView.minimumHeight: 200 * Theme.u
                session: window.session
                guided: workspaces.locked
                wide: panes.inspecting && window.width - sidebar.reservedWidth >= 1280 * Theme.u
            }
            Feed {
                visible: panes.feedShown && !panes.inspecting
                T.SplitView.fillHeight: !panes.inspectorShown && !window.presenting
                T.SplitView.preferredHeight: 280 * Theme.u
                T.SplitView.minimumHeight: 100 * Theme.u
                session: window.session
            }
        }
    }

    Timeline {
        id: timeline
        x: parts.x
        y: window.height - (window.mode.sheet ? Theme.gapLarge : parts.margin) - height
        visible: parts.visible && !window.mode.sheet && !window.mode.breakRaft && !window.preparing
        width: window.spread ? parts.width : pictureSide.width
        thin: !panes.lanesShown || panes.stageAlone || window.spread
        height: window.mode.breakRaft ? 0 : window.mode.sheet ? 80 * Theme.u : implicitHeight
        room: window.height * 0.3
        hits: stage.hits
        session: window.session
        reserved: stepControls.width + Theme.gap
        liveShown: !window.mode.inLesson && free > 520 * Theme.u
    }
    StepButtons {
        id: stepControls
        anchors { right: timeline.right; rightMargin: window.mode.sheet ? 0 : Theme.gapLarge; top: timeline.top; topMargin: timeline.flat || window.mode.sheet ? (timeline.height - height) / 2 : (timeline.head - height) / 2 }
        session: window.session
        mode: window.mode
        caption: caption.story
        lessons: window.lessons
        laboratory: window.mode.breakRaft ? window.laboratory : null
        brief: timeline.width < 1020 * Theme.u
        asksBeside: lesson.open
        visible: parts.visible && !window.mode.breakRaft && !window.preparing
                 && (!window.mode.sheet || window.lessons.state !== LessonPlayer.Finished)
    }
    Loader {
        active: window.mode.sheet && !window.preparing
        anchors.fill: timeline
        sourceComponent: SheetFooter { lessons: window.lessons; stepButtons: stepControls }  // qmllint disable unqualified
    }

    Workspaces {
        id: workspaces
        anchors { fill: parent; topMargin: header.height; leftMargin: sidebar.visible ? sidebar.x + sidebar.reservedWidth : 1.5 * Theme.gap; rightMargin: 1.5 * Theme.gap }
        session: window.session
        opener: window.opener
        locked: window.mode.guided || window.bare
        onOpenRequested: openHost.show(OpenDialog.File)
    }

    // Captions and exports switch the view through the session.
    Binding {
        target: window.session.views
        property: "view"
        value: stage.name
    }
    Connections {
        target: window.session.views
        function onViewChanged() { stage.current = ViewList.indexOf(window.session.views.view) }
    }
    Connections {
        target: window.session.selection
        function onTabAsked() { panes.showInspector() }
    }
    MainMenu { id: menu; workspaces: workspaces; rights: openHost.rights; session: window.session; opener: window.opener; panes: panes; onSheetAsked: sheet.open(); onLessonsAsked: lists.openLessons(); onLaboratoryAsked: lists.openSchedules(); onGuidanceAsked: what => guidance.show(what); onExportAsked: kind => exportDialog.ask(kind); onOpenAsked: page => openHost.show(page); onSnapshotAsked: openHost.saveSnapshot(); onWritingAsked: openHost.askToWrite() }
    OpenHost { id: openHost; anchors.fill: parent; session: window.session; opener: window.opener }
    ExportDialog { id: exportDialog; lessons: window.lessons; session: window.session; picture: stage; scene: scene }
    KeySheet { id: sheet }
    AboutDialog { id: about }
    Connections {
        target: menu
        function onAboutRequested() { about.open() }
        function onExerciseRequested(name: string) { window.openExercise(name) }
        function onExerciseFileRequested() { window.openExerciseFile() }
        function onSubmissionsRequested() { window.openSubmissions() }
    }
    Binding { target: menu; property: "exercises"; value: window.exercises }
    Shortcut {
        sequence: "Ctrl+Q"
        context: Qt.ApplicationShortcut  // also in dialogs and in the presenter window
        enabled: !menu.opened  // the menu entry handles it then
        onActivated: Qt.quit()
    }
    VisitQuestion { visit: window.visit }
    Binding {
        target: window.session.invariants
        property: "expected"
        value: window.mode.breakRaft || (window.lessons?.ruleDisabled ?? false)
    }
    LessonRoom {
        lessons: window.lessons
        mode: window.mode
        panes: panes
        pictures: stage
        inspector: inspector
    }
    GuidedLists {
        id: lists
        objectName: "guidedLists"
        session: window.session
        lessons: window.lessons
        laboratory: window.laboratory
        browserState: window.browserState
        completedExercises: window.exercises?.completed ?? []
        onExerciseRequested: name => window.openExercise(name)
        onExerciseFileRequested: window.openExerciseFile()
        onSubmissionsRequested: window.openSubmissions()
        onTourRequested: guidance.showTour()
    }
    Loader {
        id: presenter
        active: window.presenting
        // qmllint disable unqualified
        sourceComponent: PresenterWindow {
            session: window.session
            mode: window.mode
            mirrored: stage
            lessons: window.lessons
            laboratory: window.laboratory
            onLeft: window.presenting = false
        }
        // qmllint enable unqualified
    }
    Guidance {
        id: guidance
        workspaces: workspaces
        window: window
        session: window.session
        opener: window.opener
        panes: panes
        pictures: stage
        timeline: timeline
        inspector: inspector
        focused: window.activeFocusItem
        header: header
        caption: caption
        lessons: window.lessons
        onSheetAsked: sheet.open()
        onAboutRequested: about.open()
        onOpenAsked: page => openHost.show(page)
        onSnapshotAsked: openHost.saveSnapshot()
        onExportAsked: kind => exportDialog.ask(kind)
        onBrowserRequested: kind => lists.openBrowser(kind, "")
        onCourseItemRequested: (kind, name) => lists.start(kind, name, 1)
        onWipeAsked: node => questions.askWipe(node)
        onRemoveAsked: node => questions.askRemove(node)
        onPresentationAsked: window.presenting = !window.presenting
    }
    Questions { id: questions; session: window.session }
    WindowKeys {
        id: keys
        stageShown: workspaces.stageShown
        session: window.session
        focused: window.activeFocusItem
        panes: panes
        pictures: stage
        timeline: timeline
        inspector: inspector
        stepButtons: stepControls
        guided: window.mode.guided
        asking: window.mode.inLesson && window.lessons.state === LessonPlayer.Asking
        onSheetAsked: sheet.open()
    }
}
