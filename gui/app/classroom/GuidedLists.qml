// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GuidedLists creates the welcome screen and the lesson browser when they are first needed, and starts what the user
// chooses in them.
import QtQuick
import Raftarium.App
import Raftarium.Browser
import Raftarium.Exercises
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    required property LessonPlayer lessons      // may be null
    required property Laboratory laboratory     // may be null
    required property BrowserState browserState // may be null
    property ExerciseRunner exercises: null
    property GradeBook grades: null
    property bool guideOpen: false
    property var completedExercises: exercises?.completed ?? []  // their names
    readonly property LessonBrowser browser: browserLoader.item as LessonBrowser
    readonly property WelcomeScreen welcome: welcomeLoader.item as WelcomeScreen
    readonly property bool coversWindow: (browser?.visible ?? false) || (welcome?.visible ?? false)
    signal exerciseRequested(string name)
    signal exerciseFileRequested()
    signal submissionsRequested()
    signal tourRequested()
    signal guideRequested()
    signal openRequested(int page)  // an OpenDialog.Page

    // The application opens no cluster behind a start screen, so one may be needed when that screen closes.
    property bool clusterDeferred: false
    property bool tourPending: false  // the tour skips whatever is hidden, so it waits for the cluster

    function openLessons() {
        openBrowser(CourseCatalog.Lesson, lessons?.active ? `lesson/${lessons.name}` : "")
    }
    function openSchedules() {
        openBrowser(CourseCatalog.Schedule, laboratory?.active ? `schedule/${laboratory.name}` : "")
    }
    function openExercises() {
        openBrowser(CourseCatalog.Exercise, "")
    }
    function openPuzzles() {
        openBrowser(CourseCatalog.Puzzle, exercises?.puzzle.active ? `puzzle/${exercises.puzzle.name}` : "")
    }
    function openBrowser(kind: int, key: string) {
        browserLoader.active = true
        browser.openAt(kind, key)
    }
    // `kind` is a CourseCatalog.Kind.
    function start(kind: int, name: string, step: int) {
        if (kind === CourseCatalog.Exercise || kind === CourseCatalog.Puzzle) {
            exerciseRequested(name)
            return
        }
        handOverWindow()
        if (kind === CourseCatalog.Lesson)
            lessons?.open(name, step)
        else
            laboratory?.open(name)
    }
    function handOverWindow() {
        clusterDeferred = false
        browser?.close()
    }
    function dismissWelcome() {
        lessons?.catalog.declineOffer()
        welcome.close()
    }
    function openDeferredCluster() {
        if (clusterDeferred && session.phase === Session.Empty)
            browserState.clusterRequested()
        clusterDeferred = false
    }

    onBrowserStateChanged: {
        const screen = browserState?.startScreen ?? BrowserState.Stage
        clusterDeferred = screen !== BrowserState.Stage
        welcomeLoader.active = screen === BrowserState.Welcome
        welcome?.open()
        if (screen === BrowserState.Lessons)
            openLessons()
    }

    // The lesson player reports no progress for schedules, or for lessons without a place, such as the opener.
    readonly property string justCompleted: {
        if (laboratory?.status === Laboratory.Ended)
            return `schedule/${laboratory.name}`
        return lessons?.state === LessonPlayer.Finished ? `lesson/${lessons.name}` : ""
    }
    onJustCompletedChanged: if (justCompleted.length > 0) browserState?.markCompleted(justCompleted)

    readonly property bool tourReady: tourPending && session.phase === Session.Live
    onTourReadyChanged: if (tourReady) tourStart.ask()

    // The browser stays open behind the dialogs of exercises and grading, so that canceling returns to it.
    Connections {
        target: root.exercises
        function onPreparing() { root.handOverWindow() }
    }
    Connections {
        target: root.grades
        function onReplayRequested() { root.handOverWindow() }
    }
    // Likewise, the welcome screen stays behind the Open dialog until something opens.
    Connections {
        target: root.session
        enabled: root.welcome?.visible ?? false
        function onPhaseChanged() {
            if (root.session.phase === Session.Empty)
                return  // only the language has changed
            root.clusterDeferred = false
            root.dismissWelcome()
        }
    }
    Later {
        id: tourStart
        onDue: {
            root.tourPending = false
            root.tourRequested()
        }
    }
    CourseProgress {
        id: courseProgress
        lessons: browserLoader.active ? Array.from(root.lessons?.catalog.lessons ?? []) : []
        completed: Array.from(root.browserState?.completed ?? [])
                        .concat(Array.from(root.completedExercises, name => `exercise/${name}`))
                        .concat(Array.from(root.completedExercises, name => `puzzle/${name}`))
    }
    // qmllint disable unqualified
    Loader {
        id: browserLoader
        active: false
        sourceComponent: LessonBrowser {
            progress: courseProgress
            quickMode: root.lessons?.catalog.fewerStops ?? false
            onQuickModeToggled: root.lessons.catalog.fewerStops = !quickMode
            onStartRequested: (kind, name, step) => root.start(kind, name, step)
            onStartOnEtcdRequested: name => {
                root.handOverWindow()
                root.lessons?.open(name, 1, true)
            }
            onExerciseFileRequested: root.exerciseFileRequested()
            onSubmissionsRequested: root.submissionsRequested()
            onClosed: root.openDeferredCluster()
        }
    }
    Loader {
        id: welcomeLoader
        active: false
        sourceComponent: WelcomeScreen {
            modal: !root.guideOpen  // in Qt 6.4, a modal popup takes the wheel even from a popup above it
            onModalChanged: if (modal && opened) contentItem.forceActiveFocus()
            onLanguageChosen: language => root.session.settings.language = language
            onOpenerRequested: {
                root.dismissWelcome()
                root.start(CourseCatalog.Lesson, "opener", 1)
            }
            onPuzzleRequested: {
                root.dismissWelcome()
                root.exerciseRequested(root.exercises?.puzzle.firstUnsolved() ?? "")
            }
            onLessonsRequested: {
                root.dismissWelcome()
                root.openLessons()
            }
            onClusterRequested: {
                root.dismissWelcome()
                root.openDeferredCluster()
            }
            onFilesRequested: root.openRequested(OpenDialog.File)
            onConnectionRequested: root.openRequested(OpenDialog.Address)
            onGuideRequested: root.guideRequested()
            onTourRequested: {
                clusterRequested()
                root.tourPending = true
            }
        }
    }
    // qmllint enable unqualified
}
