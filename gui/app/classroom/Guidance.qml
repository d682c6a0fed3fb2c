// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Guidance holds the glossary, the guide, the command palette, the tour and the shortcut sheet, with their commands.
import QtQuick
import QtQuick.Templates as T
import QtQuick.Window
import Raftarium.App
import Raftarium.Browser
import Raftarium.Guide
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Window window
    required property Session session
    required property ClusterOpener opener
    required property CommandList commands
    required property ClusterPage clusterPage
    required property Item header
    required property LessonPlayer lessons  // may be null
    required property CourseCatalog course
    readonly property CommandGroup group: help
    readonly property bool guideOpen: (guide.item as GuideWindow)?.visible ?? false
    readonly property bool paletteOpen: (palette.item as CommandPalette)?.opened ?? false
    signal presentationRequested()

    function explain(word: string) { page.load().explain(words.idsOf(word)) }
    function answerTo(text: string): var {
        const time = session.player.timeOfDay(text)
        return time < 0 ? null : {kind: qsTr("Time"), title: qsTr("Go to %1").arg(text.trim()), run: () => {
            session.player.pause()
            session.player.seek(time)
        }}
    }

    CommandGroup {
        id: help
        title: qsTr("Help")

        Command {
            name: "palette"
            title: qsTr("Search commands…")
            keys: ["Ctrl+K"]
            menus: ["main"]
            inPalette: false
            onTriggered: palette.load().open()
        }
        Command {
            name: "present"
            title: qsTr("Presenter mode")
            keys: Platform.inBrowser ? [] : ["F5"]  // which reloads the page
            menus: ["main"]
            onTriggered: root.presentationRequested()
        }
        Command {
            name: "share"
            title: qsTr("Share with the class…")
            menus: ["main"]
            onTriggered: root.lessons?.live.showControls()
        }
        Command { name: "helpMenu"; title: qsTr("Help"); menus: ["main"]; submenu: "help" }
        Command {
            name: "guide"
            title: qsTr("Guide")
            words: qsTr("help manual")
            keys: ["Shift+F1"]
            menus: ["help"]
            needsKeyboard: true
            onTriggered: {
                guide.active = true
                const opened = guide.item as GuideWindow
                opened.open()
            }
        }
        Command {
            name: "glossary"
            title: qsTr("Glossary")
            keys: ["F1"]
            menus: ["help"]
            needsKeyboard: true
            // The key explains the word under the pointer, or else the control that has the focus.
            onTriggered: key => {
                const here = words.idsHere(), label = (root.window.activeFocusItem as T.AbstractButton)?.text ?? ""
                page.load().explain(!key ? [] : here.length > 0 ? here : words.idsOf(label))
            }
        }
        Command {
            name: "misconceptions"
            title: qsTr("Common misconceptions")
            onTriggered: {
                page.load().explain([])
                page.load().mistakes = true
            }
        }
        Command {
            name: "tour"
            title: qsTr("One-minute tour")
            when: root.clusterPage.pictures.visible
            onTriggered: tour.load().begin()
        }
        Command {
            name: "shortcuts"
            title: qsTr("Keyboard shortcuts")
            keys: ["?", "Shift+?"]
            menus: ["help"]
            needsKeyboard: true
            onTriggered: sheet.load().open()
        }
        Command {
            name: "about"
            title: qsTr("About Raftarium")
            words: qsTr("version license")
            menus: ["help"]
            onTriggered: about.load().open()
        }
        Command {
            name: "quit"
            title: qsTr("Quit")
            words: qsTr("exit close")
            keys: ["Ctrl+Q"]
            menus: ["main"]
            everywhere: true
            onTriggered: root.window.close()
        }
        Command {
            name: "term"
            title: qsTr("Glossary")
            choices: () => Array.from(glossary.terms, term => ({
                title: term.name, isData: true, words: [term.otherName].concat(term.also ?? []).join(", "),
                body: [term.says].concat(Array.from(term.why)).join("\n"),
                run: () => page.load().find(term.id, (palette.item as CommandPalette)?.query ?? "")}))
        }
    }
    Glossary { id: glossary; language: Qt.uiLanguage }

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
            onLessonAsked: name => root.opener.openCourseItem(CourseCatalog.Lesson, name)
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
            offers: () => root.commands.paletteEntries()
            onTyped: text => {
                answer = root.answerTo(text)
                // In a puzzle, a move that is not allowed must not find another puzzle that mentions it.
                topicMatches = root.clusterPage.content.inPuzzle ? {keys: [], exact: 0}
                    : {keys: Array.from(root.course.search(text)), exact: root.course.countExactMatches(text)}
            }
        }
    }
    LazyLoader {
        id: tour
        sourceComponent: Tour {
            objectName: "tour"
            stops: [
                {item: root.clusterPage.pictures, title: qsTr("The stage"), text: qsTr("Each circle is a real process, colored by its term. The leader has a double ring and a crown. Messages travel between the nodes. Click a node or link for actions.")},
                {item: root.clusterPage.scene.caption, title: qsTr("The caption"), text: qsTr("The caption describes what the stage shows right now. During a lesson, the lesson’s text appears here.")},
                {item: root.clusterPage.timeline, title: qsTr("The timeline"), text: qsTr("Pause the cluster, step it, or change its speed. Everything is recorded, so you can also drag here to go back in time.")},
                {item: root.header, title: qsTr("The header"), text: qsTr("The cluster’s name opens its menu, and “Safe” means that Raft’s guarantees hold. Faults and Inspect open side panels, and Course lists the lessons.")},
                {item: root.clusterPage.pictures, title: qsTr("Views"), text: qsTr("Press V to switch views. Ring, Logs and Space-time show Raft across the cluster. Store, Watch and Disk show the inside of one node. Ctrl+K finds any command or lesson, and F1 explains the term under the pointer.")}
            ]
        }
    }
    LazyLoader { id: sheet; sourceComponent: KeySheet { commands: root.commands } }
    LazyLoader { id: about; sourceComponent: AboutDialog {} }
    // qmllint enable unqualified

    KeepInView { item: root.window.activeFocusItem }
}
