// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The keys of the window; KeySheet lists them. None works while a text is typed. An open dialog or menu has the keys for
// itself: a menu's entries take those that are printed on them.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property Item focused    // activeFocusItem of the window
    required property Panes panes
    required property Pictures pictures
    required property Timeline timeline
    required property Inspector inspector
    required property StepButtons stepButtons
    property SecondCluster second: null
    property bool guided: false    // the arrows go through the lesson
    property bool inPuzzle: false  // only moves make time pass
    property bool asking: false    // A to D answer its question
    property bool stageShown: true // other workspaces leave only the keys for appearance and help
    signal sheetAsked()

    readonly property bool typing: focused instanceof TextInput || focused instanceof TextEdit
    readonly property bool letters: stageShown && !typing
    // Space and the arrows belong to the control that was reached by Tab.
    readonly property bool arrows: letters && !(focused && focused.activeFocusOnTab)
    readonly property bool acting: letters && session.controllable
    readonly property ClusterCapabilities can: ClusterCapabilities { session: root.session }

    function goBack() {
        if (focused && (typing || (focused.activeFocusOnTab && !pictures.partitionTool)))
            focused.focus = false
        else if (pictures.partitionTool)
            pictures.partitionTool = false
        else if (second?.compared)
            second.close()
        else if (panes.stageAlone)
            panes.stageAlone = false
        else {
            pictures.closeFolds()
            session.why.close()
            session.selection.clear()
        }
    }

    Shortcut { enabled: root.arrows && !root.inPuzzle; sequence: "Space"; onActivated: root.stepButtons.togglePlay() }
    Shortcut { enabled: root.arrows && !root.guided; sequence: "Left"; onActivated: root.stepButtons.goBack() }
    Shortcut { enabled: root.arrows && !root.guided; sequence: "Right"; onActivated: root.stepButtons.goOn() }
    Shortcut { enabled: root.letters; sequence: "S"; onActivated: root.stepButtons.repeat() }
    Shortcut { enabled: root.arrows; sequence: "Shift+Left"; onActivated: root.session.player.step(-1, true) }
    Shortcut { enabled: root.arrows; sequence: "Shift+Right"; onActivated: root.session.time.step(true) }
    Shortcut { enabled: root.letters; sequence: "["; onActivated: root.session.time.scaleSpeed(0.5) }
    Shortcut { enabled: root.letters; sequence: "]"; onActivated: root.session.time.scaleSpeed(2) }
    Shortcut { enabled: root.letters; sequence: "L"; onActivated: root.session.player.follow() }
    Shortcut { enabled: root.letters && !root.inPuzzle; sequence: "M"; onActivated: root.timeline.mark() }
    Shortcut { enabled: root.letters; sequence: "W"; onActivated: root.session.selection.any ? root.session.why.askSelection() : root.session.why.askNode(root.session.roster.selected) }

    Shortcut { enabled: root.acting && root.session.roster.marked.length > 0; sequence: "K"; onActivated: root.session.actions.node(Actions.Kill, root.session.roster.selected) }
    Shortcut { enabled: root.acting; sequence: "Shift+W"; onActivated: root.session.clients.send(StageClients.Write) }
    Shortcut { enabled: root.acting; sequence: "Shift+R"; onActivated: root.session.clients.send(StageClients.Read) }
    Shortcut { enabled: root.acting; sequence: "Shift+T"; onActivated: root.session.clients.send(StageClients.Watch) }
    Shortcut { enabled: root.acting && root.can.linkFaults; sequence: "P"; onActivated: root.pictures.partitionTool = !root.pictures.partitionTool }
    Shortcut { enabled: root.acting && root.can.linkFaults; sequence: "H"; onActivated: root.session.actions.healAll() }

    Shortcut {
        enabled: root.letters
        sequence: "V"
        onActivated: root.pictures.current = (root.pictures.current + 1) % root.pictures.titles.length
    }
    Shortcut {
        enabled: root.letters
        sequence: "Shift+V"
        onActivated: root.pictures.current = (root.pictures.current || root.pictures.titles.length) - 1
    }
    Shortcut { enabled: root.letters; sequence: "F"; onActivated: root.panes.stageAlone = !root.panes.stageAlone }
    Shortcut { enabled: root.letters && !root.asking; sequence: "C"; onActivated: root.panes.toggleControls() }
    Shortcut { enabled: root.letters; sequence: "I"; onActivated: root.panes.toggleInspector() }
    Shortcut { enabled: root.letters; sequence: "X"; onActivated: root.panes.toggleInspecting() }
    Shortcut { enabled: root.letters && !root.asking && root.inspector.wide; sequence: "B"; onActivated: root.inspector.toggleBeside() }
    Shortcut { enabled: root.inspector.visible; sequence: "Ctrl+PgDown"; onActivated: root.inspector.step(1) }
    Shortcut { enabled: root.inspector.visible; sequence: "Ctrl+PgUp"; onActivated: root.inspector.step(-1) }
    Shortcut { enabled: root.letters; sequence: "E"; onActivated: root.panes.toggleFeed() }
    Shortcut { enabled: root.letters && !root.asking; sequence: "D"; onActivated: root.panes.lanesShown = !root.panes.lanesShown }
    Shortcut { enabled: !root.typing; sequence: "R"; onActivated: Theme.reducedMotion = !Theme.reducedMotion }
    Shortcut { enabled: !root.typing; sequences: ["?", "Shift+?"]; onActivated: root.sheetAsked() }
    Shortcut { enabled: root.stageShown; sequence: "Escape"; onActivated: root.goBack() }
    // From what is shown, which the window may keep below what was asked for.
    AppearanceKeys { typing: root.typing }

    Instantiator {
        model: 9
        delegate: Shortcut {
            required property int index
            sequence: String(index + 1)
            enabled: root.letters
            onActivated: if (index < root.session.roster.names.length) root.session.roster.select(root.session.roster.names[index])
        }
    }
}
