// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which parts of the window are open. The stage has the room; the others are drawers. In a narrow window only one side
// is open at a time.
import QtQuick
import Raftarium.Models

QtObject {
    id: root
    objectName: "panes"

    required property Settings settings  // remember it
    property bool narrow: false
    readonly property var kept: settings.panes
    property bool controlsShown: kept.includes("controls")
    property bool inspectorShown: kept.includes("inspector")
    property bool feedShown: kept.includes("feed")
    property bool lanesShown: kept.includes("lanes")  // the whole timeline, not its tape alone
    property bool inspecting: kept.includes("inspect")  // the inspector has most of the window, the controls are folded
    // The ring labels its log cells with "writes" or "terms". With "values", the nodes also show their latest value.
    property string labels: kept.includes("terms") ? "terms" : kept.includes("values") ? "values" : "writes"
    readonly property int looks: labels === "terms" ? 0 : Look.Values | (labels === "values" ? Look.DiscValue : 0)
    property bool commandsShown: kept.includes("commands")  // each action's command appears beside the caption
    property bool stageAlone: false  // nothing but the picture, its caption and the tape

    readonly property bool sideShown: !stageAlone && (controlsShown || inspectorShown || feedShown)

    readonly property var states: ({controls: controlsShown, inspector: inspectorShown, feed: feedShown, lanes: lanesShown, inspect: inspecting,
                                    terms: labels === "terms", values: labels === "values", commands: commandsShown})
    readonly property var open: Object.keys(states).filter(pane => states[pane])
    property bool complete: false
    Component.onCompleted: {
        // From here on they are what the person makes of them.
        controlsShown = controlsShown
        inspectorShown = inspectorShown
        feedShown = feedShown
        lanesShown = lanesShown
        inspecting = inspecting
        labels = labels
        commandsShown = commandsShown
        complete = true
    }
    onOpenChanged: if (complete && before === null) settings.panes = open

    property var before: null  // what was open when a lesson cleared the window
    function clear() {
        before = before ?? open
        controlsShown = inspectorShown = feedShown = inspecting = stageAlone = false
    }
    function restore() {
        if (before === null)
            return
        controlsShown = before.includes("controls")
        inspectorShown = before.includes("inspector")
        feedShown = before.includes("feed")
        inspecting = before.includes("inspect")
        before = null
    }

    function toggleControls() {
        controlsShown = stageAlone || inspecting || !controlsShown
        stageAlone = inspecting = false
        if (narrow && controlsShown)
            inspectorShown = feedShown = false
    }
    function toggleInspector() {
        inspectorShown = stageAlone || !inspectorShown
        inspecting = inspecting && inspectorShown
        keepOneSide()
    }
    function toggleInspecting() {
        inspecting = stageAlone || !inspecting
        inspectorShown = inspectorShown || inspecting
        keepOneSide()
    }
    function showInspector() {
        inspectorShown = true
        keepOneSide()
    }
    function toggleFeed() {
        feedShown = stageAlone || !feedShown
        keepOneSide()
    }
    function keepOneSide() {
        stageAlone = false
        if (narrow && (inspectorShown || feedShown))
            controlsShown = false
    }
    onNarrowChanged: if (narrow && (inspectorShown || feedShown)) controlsShown = false
}
