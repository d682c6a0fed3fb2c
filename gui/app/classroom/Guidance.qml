// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What helps people in front of the window: the glossary, the command palette, the tour, the presentation. Their keys are
// here, too.
import QtQuick
import QtQuick.Templates as T
import QtQuick.Window
import Raftarium.App
import Raftarium.Browser
import Raftarium.Guide
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline

Item {
    id: root

    required property Window window
    required property Session session
    required property ClusterOpener opener
    required property Panes panes
    required property Workspaces workspaces
    required property Pictures pictures
    required property Timeline timeline
    required property StepButtons stepButtons
    required property Inspector inspector
    required property Item focused  // activeFocusItem of the window
    required property Item header
    required property Item caption
    required property LessonPlayer lessons  // may be null
    required property LessonCopy lessonCopy  // may be null
    readonly property bool guideOpen: (guide.item as GuideWindow)?.visible ?? false
    readonly property bool paletteOpen: (palette.item as CommandPalette)?.opened ?? false
    signal sheetAsked()
    signal aboutRequested()
    signal openAsked(int page)
    signal snapshotAsked()
    signal situationRequested()
    signal exportAsked(int kind)
    signal browserRequested(int kind)  // a CourseCatalog.Kind
    signal courseItemRequested(int kind, string name)
    signal exerciseFileRequested()
    signal submissionsRequested()
    signal wipeAsked(string node)
    signal removeAsked(string node)
    signal presentationAsked()
    signal resetRequested()
    signal deleteRequested()

    function explain(word: string) { page.load().explain(words.idsOf(word)) }
    function showTour() { tour.load().begin() }
    function show(what: string) {
        if (what === "palette")
            palette.load().open()
        else if (what === "glossary")
            page.load().explain([])
        else if (what === "guide") {
            guide.active = true
            const opened = guide.item as GuideWindow
            opened.open()
        } else if (what === "sharing")
            lessons?.live.showControls()
        else if (what === "presentation")
            presentationAsked()
    }

    TermCard {
        id: words
        window: root.window
        quiet: root.paletteOpen || root.guideOpen || ((page.item as GlossaryPage)?.opened ?? false)
               || ((tour.item as Tour)?.opened ?? false)
    }
    // qmllint disable unqualified
    LazyLoader {
        id: page
        sourceComponent: GlossaryPage {
            objectName: "glossary"
            // Reading this list parses the lessons.
            lessons: visible && root.lessons ? Array.from(root.lessons.catalog.lessons) : []
            onLessonAsked: name => root.courseItemRequested(CourseCatalog.Lesson, name)
        }
    }
    Loader {
        id: guide
        active: false
        sourceComponent: GuideWindow {}
    }
    LazyLoader {
        id: palette
        sourceComponent: CommandPalette {
            objectName: "palette"
            offers: () => commands.list()
            onTyped: text => {
                answer = commands.answerTo(text)
                topicMatches = commands.findTopic(text)
            }

            Offers {
                id: commands
                session: root.session
                opener: root.opener
                panes: root.panes
                workspaces: root.workspaces
                pictures: root.pictures
                timeline: root.timeline
                stepButtons: root.stepButtons
                inspector: root.inspector
                lessonCopy: root.lessonCopy
                onResetRequested: root.resetRequested()
                onDeleteRequested: root.deleteRequested()
                onSheetAsked: root.sheetAsked()
                onAboutRequested: root.aboutRequested()
                onOpenAsked: page => root.openAsked(page)
                onSnapshotAsked: root.snapshotAsked()
                onSituationRequested: root.situationRequested()
                onExportAsked: kind => root.exportAsked(kind)
                onCourseItemRequested: (kind, name) => root.courseItemRequested(kind, name)
                onBrowserRequested: kind => root.browserRequested(kind)
                onExerciseFileRequested: root.exerciseFileRequested()
                onSubmissionsRequested: root.submissionsRequested()
                onTermAsked: id => page.load().explain([id])
                onPageAsked: mistakes => { page.load().explain([]); page.load().mistakes = mistakes }
                onGuideRequested: root.show("guide")
                onTourAsked: root.showTour()
                onSharingRequested: root.show("sharing")
                onPresentationAsked: root.presentationAsked()
                onWipeAsked: node => root.wipeAsked(node)
                onRemoveAsked: node => root.removeAsked(node)
            }
        }
    }
    LazyLoader {
        id: tour
        sourceComponent: Tour {
            objectName: "tour"
            stops: [
                {item: root.pictures, title: qsTr("The stage"), text: qsTr("Each circle is a real process, colored by its term. The leader has a double ring and a crown. Messages travel between the nodes. Click a node or link for actions.")},
                {item: root.caption, title: qsTr("The caption"), text: qsTr("The caption describes what the stage shows right now. During a lesson, the lesson’s text appears here.")},
                {item: root.timeline, title: qsTr("The timeline"), text: qsTr("Pause the cluster, step it, or change its speed. Everything is recorded, so you can also drag here to go back in time.")},
                {item: root.header, title: qsTr("The header"), text: qsTr("The cluster’s name opens its menu, and “Safe” means that Raft’s guarantees hold. Faults and Inspect open side panels. Lessons are in the ☰ menu.")},
                {item: root.pictures, title: qsTr("Views"), text: qsTr("Press V to switch views. Ring, Logs and Space-time show Raft across the cluster. Store, Watch and Disk show the inside of one node. Ctrl+K finds any command or lesson, and F1 explains the term under the pointer.")}
            ]
        }
    }
    // qmllint enable unqualified

    FocusInView { focused: root.focused }
    Shortcut { sequence: "Ctrl+K"; onActivated: root.paletteOpen ? palette.load().close() : palette.load().open() }
    Shortcut {
        sequence: "F1"
        // The word under the pointer, else that of the control that was reached by Tab.
        onActivated: {
            const here = words.idsHere()
            page.load().explain(here.length > 0 ? here : words.idsOf((root.focused as T.AbstractButton)?.text ?? ""))
        }
    }
    Shortcut { sequence: "Shift+F1"; onActivated: root.show("guide") }
    Shortcut { sequence: "F5"; onActivated: root.presentationAsked() }
}
