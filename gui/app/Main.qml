// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The main window holds the header, the workspaces and the dialogs, and connects them to each other.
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

T.ApplicationWindow {
    id: window

    required property Session mainSession
    required property ClusterOpener opener
    property SecondCluster mainSecond: null  // a copy that runs beside it
    property LessonPlayer lessons: null
    property LessonCopy lessonCopy: null
    // During "Try it yourself", the whole window works on the copy of the lesson's cluster.
    readonly property Session session: lessonCopy?.session ?? mainSession
    readonly property SecondCluster second: lessonCopy?.second ?? mainSecond
    property BrowserState browserState: null
    property ClusterVisit visit: null
    property Laboratory laboratory: null
    property ExerciseRunner exercises: null
    property GradeBook grades: null
    readonly property WindowMode mode: WindowMode {
        lessons: window.lessons
        laboratory: window.laboratory
        puzzle: window.exercises?.puzzle ?? null
        exerciseActive: window.exercises?.active ?? false
    }
    // A lesson is setting up its cluster, so the stage and the timeline are hidden.
    readonly property bool preparing: (lessons?.preparing ?? false) && session.phase !== Session.Failed
    readonly property bool lessonLayoutMoving: page.scene.moving
    property alias workspace: workspaces.current
    readonly property alias workspaceItem: workspaces.currentItem
    property bool presenting: false  // the class has a window of its own
    readonly property real space: Theme.gap * (low ? 1 : 1.5)  // between two parts
    readonly property bool narrow: width - (sidebar.visible ? sidebar.fullWidth : 0) < 1240 * Theme.u
    readonly property bool low: height < 800 * Theme.u
    property alias picture: page.picture
    property alias tab: page.tab
    property alias tabBeside: page.tabBeside
    property alias inspecting: panes.inspecting
    property bool bare: false  // hides the controls on the stage
    readonly property Item scenery: page.scene  // the stage with its caption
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
    onClosing: event => {
        event.accepted = exerciseDialogs.confirmQuit()
        if (event.accepted && presenting)
            (presenter.item as PresenterWindow).close()  // it would keep the app running
    }
    color: window.mode.sheet ? Theme.color.stage : Theme.color.window

    Awake { on: window.presenting || window.mode.guided }
    FramePulse {
        id: pulse
        session: window.session
    }
    Binding {
        target: Theme
        property: "room"
        value: Math.min(window.width / 900, window.height / 600)
    }
    FrameAnimation {
        running: pulse.smooth && ((workspaces.stageShown && !lists.coversWindow) || window.presenting)
        onTriggered: pulse.beat()
    }
    Panes {
        id: panes
        settings: window.session.settings
        narrow: window.narrow
    }

    Header {
        id: header
        onWritesRequested: openHost.askToWrite()
        anchors.left: parent.left
        anchors.right: parent.right
        anchors.top: parent.top
        anchors.leftMargin: Theme.gapLarge
        anchors.rightMargin: Theme.gapLarge
        height: panes.stageAlone && workspaces.stageShown ? 0 : implicitHeight
        visible: height > 0 && !window.mode.sheet
        workspace: workspaces.current
        hasPostMortem: workspaces.hasPostMortem
        postMortemVersion: workspaces.postMortemItem?.etcdVersion ?? ""
        onWorkspaceRequested: name => workspaces.show(name)
        session: window.session
        mode: window.mode
        caption: page.scene.caption.story
        comparesEngines: page.scene.comparesEngines
        lessons: window.lessons
        lessonCopy: window.lessonCopy
        laboratory: window.laboratory
        controlsShown: panes.controlsShown
        inspectorShown: panes.inspectorShown
        inspecting: panes.inspecting
        onMenuAsked: beside => menu.load().popup(beside, 0, beside.height)
        onSheetAsked: sheet.load().open()
        onSaveAsked: exportDialog.load().ask(ExportDialog.Recording)
        onControlsAsked: panes.toggleControls()
        onInspectorAsked: panes.toggleInspector()
        onClusterMenuRequested: beside => clusterMenu.load().popup(beside, 0, beside.height)
    }

    Loader {
        active: window.mode.sheet
        anchors.fill: header
        anchors.leftMargin: page.margin - Theme.gapLarge
        anchors.rightMargin: page.margin - Theme.gapLarge
        sourceComponent: SheetHeader {
            lessons: window.lessons  // qmllint disable unqualified
            session: window.session  // qmllint disable unqualified
        }
    }

    CopyBanner {
        id: copyBanner
        anchors { left: header.left; right: header.right; top: header.bottom }
        height: visible ? implicitHeight : 0
        visible: window.mode.onCopy
        copy: window.lessonCopy
    }

    ExerciseSidebar {
        id: sidebar
        x: Theme.gapLarge
        y: Math.max(header.height, Theme.gap)
        height: window.height - y - page.margin
        z: 1
        windowWidth: window.width
        workspaceWidthMin: (workspaces.stageShown ? (panes.sideShown ? 760 : 0) : 880) * Theme.u
        runner: window.exercises
        grades: window.grades
        onLessonRequested: name => lists.start(CourseCatalog.Lesson, name, 1)
    }
    ExerciseDialogs {
        id: exerciseDialogs
        runner: window.exercises
        grades: window.grades
    }

    ClusterPage {
        id: page
        anchors.fill: parent
        visible: workspaces.stageShown || workspaces.inLesson
        stageCovered: !workspaces.stageShown
        session: window.session
        opener: window.opener
        second: window.second
        lessons: window.lessons
        laboratory: window.laboratory
        mode: window.mode
        panes: panes
        color: window.color
        spacing: window.space
        headerHeight: header.height + copyBanner.height
        sidebarWidth: sidebar.visible ? sidebar.reservedWidth : 0
        low: window.low
        bare: window.bare || ((exportDialog.item as ExportDialog)?.working ?? false)
        preparing: window.preparing
        presenting: window.presenting
        guided: workspaces.locked
        onOpenRequested: openHost.show(OpenDialog.File)
        onWipeRequested: node => questions.askWipe(node)
        onRemoveRequested: node => questions.askRemove(node)
        onTermClicked: term => guidance.explain(term)
        onEndPresentationRequested: window.presenting = false
        onOtherScreenRequested: (presenter.item as PresenterWindow)?.moveToOtherScreen()
    }
    Workspaces {
        id: workspaces

        // In a lesson, a workspace replaces only the stage, so the caption and the step buttons stay.
        readonly property bool inLesson: window.mode.lessonWorkspace.length > 0

        anchors.fill: parent
        anchors.topMargin: header.height + copyBanner.height + (inLesson ? page.pictures.y : 0)
        anchors.bottomMargin: inLesson ? window.height - page.timeline.y : 0
        anchors.leftMargin: sidebar.visible ? sidebar.x + sidebar.reservedWidth : 1.5 * Theme.gap
        anchors.rightMargin: 1.5 * Theme.gap
        session: window.session
        opener: window.opener
        locked: (window.mode.titled && !inLesson) || window.bare
        requested: window.mode.lessonWorkspace
        dataVerdict: header.dataVerdict
        onOpenRequested: openHost.show(OpenDialog.File)
    }

    // qmllint disable unqualified
    LazyLoader {
        id: menu
        sourceComponent: MainMenu {
            session: window.session
            panes: page.panes  // in this component, the ids would name the menu's own properties
            workspaces: guidance.workspaces
            pictures: page.pictures
            exercises: window.exercises
            inspecting: openHost.rights.guest || window.session.phase === Session.Offline
            onOpenRequested: dialogPage => openHost.show(dialogPage)
            onSheetAsked: sheet.load().open()
            onLessonsAsked: lists.openLessons()
            onPuzzlesRequested: lists.openPuzzles()
            onLaboratoryAsked: lists.openSchedules()
            onGuidanceAsked: what => guidance.show(what)
            onExportAsked: kind => exportDialog.load().ask(kind)
            onAboutRequested: about.load().open()
            onExerciseRequested: name => window.openExercise(name)
            onExerciseFileRequested: window.openExerciseFile()
            onSubmissionsRequested: window.openSubmissions()
        }
    }
    LazyLoader {
        id: clusterMenu
        sourceComponent: ClusterMenu {
            session: window.session
            opener: window.opener
            rights: openHost.rights
            freePlay: window.mode.current === WindowMode.Free
            temporary: window.mode.onCopy
            onOpenAsked: dialogPage => openHost.show(dialogPage)
            onSnapshotAsked: openHost.saveSnapshot()
            onSituationRequested: openHost.saveSituation()
            onWritingAsked: openHost.askToWrite()
            onResetRequested: questions.askReset()
            onDeleteRequested: questions.askDelete()
        }
    }
    LazyLoader {
        id: exportDialog
        sourceComponent: ExportDialog {
            lessons: window.mode.onCopy ? null : window.lessons
            session: window.session
            picture: page.pictures
            scene: page.scene
            onRecordingSaved: file => window.opener.recordingSaved(file)
        }
    }
    LazyLoader {
        id: sheet
        sourceComponent: KeySheet {}
    }
    LazyLoader {
        id: about
        sourceComponent: AboutDialog {}
    }
    // qmllint enable unqualified
    OpenHost {
        id: openHost
        anchors.fill: parent
        session: window.session
        opener: window.opener
    }
    Loader {
        active: (window.second?.watched ?? null) !== null
        // qmllint disable unqualified
        sourceComponent: BranchPlayer {
            second: window.second
            session: window.second.watched
            branches: window.session.branches
            picture: page.picture
            looks: panes.looks
        }
        // qmllint enable unqualified
    }
    Connections {
        target: window.session.branches
        function onCompareRequested() { workspaces.show("cluster") }
    }
    Connections {
        target: window.lessons
        function onPuzzleRequested(name: string) { window.openExercise(name) }
        function onHandoutRequested() {
            if (!window.mode.onCopy)
                exportDialog.load().ask(ExportDialog.Handout)
        }
    }
    LazyLoader {
        id: sharing
        anchors.fill: parent
        needed: window.lessons?.live.sharing ?? false
        sourceComponent: SharingDialogs { live: window.lessons?.live ?? null }  // qmllint disable unqualified
    }
    Connections {
        target: window.lessons?.live ?? null
        function onSetupRequested() { sharing.load().openSetup() }
    }
    Shortcut {
        sequence: "Ctrl+Q"
        context: Qt.ApplicationShortcut  // also in dialogs and in the presenter window
        enabled: !(menu.item as MainMenu)?.opened  // the menu entry handles it then
        onActivated: Qt.quit()
    }
    VisitQuestion { visit: window.visit }
    Binding {
        target: window.session.invariants
        property: "expected"
        restoreMode: Binding.RestoreNone
        value: window.mode.breakRaft || (window.mode.inPuzzle && window.mode.puzzle.ruleDisabled)
               || (window.lessons?.violationExpected ?? false)
    }
    GuidedLists {
        id: lists
        objectName: "guidedLists"
        session: window.session
        lessons: window.lessons
        laboratory: window.laboratory
        browserState: window.browserState
        exercises: window.exercises
        grades: window.grades
        onExerciseRequested: name => window.openExercise(name)
        onExerciseFileRequested: window.openExerciseFile()
        onSubmissionsRequested: window.openSubmissions()
        guideOpen: guidance.guideOpen
        onTourRequested: guidance.showTour()
        onGuideRequested: guidance.show("guide")
        onOpenRequested: dialogPage => openHost.show(dialogPage)
    }
    Loader {
        id: presenter
        active: window.presenting
        // qmllint disable unqualified
        sourceComponent: PresenterWindow {
            // Qt 6.8 offers a key to a window and its transient child alike, and ignores it if both have a shortcut.
            transientParent: null
            session: window.session
            mode: window.mode
            mirrored: page.pictures
            second: window.second
            comparedIndex: page.scene.comparedIndex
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
        pictures: page.pictures
        timeline: page.timeline
        stepButtons: page.stepButtons
        inspector: page.inspector
        focused: window.activeFocusItem
        header: header
        caption: page.scene.caption
        lessons: window.lessons
        lessonCopy: window.lessonCopy
        onSheetAsked: sheet.load().open()
        onAboutRequested: about.load().open()
        onOpenAsked: dialogPage => openHost.show(dialogPage)
        onSnapshotAsked: openHost.saveSnapshot()
        onSituationRequested: openHost.saveSituation()
        onExportAsked: kind => exportDialog.load().ask(kind)
        onBrowserRequested: kind => lists.openBrowser(kind, "")
        onCourseItemRequested: (kind, name) => lists.start(kind, name, 1)
        onExerciseFileRequested: window.openExerciseFile()
        onSubmissionsRequested: window.openSubmissions()
        onWipeAsked: node => questions.askWipe(node)
        onRemoveAsked: node => questions.askRemove(node)
        onResetRequested: questions.askReset()
        onDeleteRequested: questions.askDelete()
        onPresentationAsked: Platform.inBrowser ? questions.askPresent() : window.presenting = !window.presenting
    }
    Questions {
        id: questions
        opener: window.opener
        session: window.session
        onPresentationConfirmed: window.presenting = true
    }
    WindowKeys {
        id: keys
        stageShown: workspaces.stageShown
        session: window.session
        second: window.second
        focused: window.activeFocusItem
        panes: panes
        pictures: page.pictures
        timeline: page.timeline
        inspector: page.inspector
        stepButtons: page.stepButtons
        guided: window.mode.guided
        inPuzzle: window.mode.inPuzzle
        asking: window.mode.inLesson && window.lessons.state === LessonPlayer.Asking
        onSheetAsked: sheet.load().open()
    }
}
