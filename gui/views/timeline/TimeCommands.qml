// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These commands move a session's time.
import QtQuick
import Raftarium.Models
import Raftarium.Widgets

CommandGroup {
    id: root

    property bool guided: false  // a lesson or a schedule has its own Back and Next
    property bool pausable: true
    property bool tapeShown: true
    readonly property Player player: session.player
    readonly property TimeControl time: session.time
    readonly property bool rewinding: session.rewind.progressText.length > 0  // a Step then follows the rewind
    readonly property bool stepsCluster: time.controlsCluster || rewinding
    readonly property bool repeatsSteps: !time.stepping && !rewinding  // a held key must not pile up Steps
    signal backRequested()
    signal forwardRequested()
    signal replayRequested()
    signal bookmarkRequested()

    function position(): string { return `${player.mode === Player.Following || player.time} ${player.mode}` }
    function pace(): string { return `${position()} ${time.autoSpeed || time.speed}` }
    function orSay(reason: string, state: var, change: var) {
        const before = state()
        change()
        if (state() === before)
            say(reason)
    }
    function goBack(move: var) { orSay(qsTr("There is nothing earlier."), () => position(), move) }
    function goToNextCaption() { goOn(false, () => forwardRequested()) }
    function goOn(isStep: bool, move: var) {
        isStep ? move() : orSay(qsTr("This is the latest moment."), () => position(), move)
    }

    title: qsTr("Time")
    when: session.phase === Session.Live || session.phase === Session.Replay
    needsStage: true

    Command {
        name: "pause"
        title: qsTr("Pause or run")
        keys: ["Space"]
        yields: true
        when: root.pausable
        onTriggered: root.time.togglePause()
    }
    Command {
        name: "back"
        title: qsTr("Back")
        hint: qsTr("Go back to the previous caption")
        keys: ["Left", "PgUp"]
        yields: true
        when: !root.guided
        onTriggered: root.goBack(() => root.backRequested())
    }
    Command {
        name: "next"
        title: qsTr("Next caption")
        keys: ["Right", "PgDown"]
        yields: true
        when: !root.guided
        repeats: root.repeatsSteps
        onTriggered: root.time.showsPausedCluster || root.rewinding ? root.time.step(false) : root.goToNextCaption()
    }
    Command {
        name: "step"
        title: qsTr("Step")
        hint: root.time.controlsCluster
              ? qsTr("Advance the cluster to the next caption. With Shift, stop at heartbeats too.")
              : qsTr("Go to the next caption (→)")
        when: root.pausable
        onTriggered: root.stepsCluster ? root.time.stepByClick() : root.goToNextCaption()
    }
    Command {
        name: "slowly"
        title: qsTr("Replay slowly")
        keys: ["S"]
        when: !root.guided
        onTriggered: root.orSay(qsTr("There is nothing to replay yet."), () => root.pace(),
                                () => root.replayRequested())
    }
    Command {
        name: "previousEvent"
        title: qsTr("Previous event")
        onTriggered: root.goBack(() => root.player.step(-1, false))
    }
    Command {
        name: "previousMessage"
        title: qsTr("Previous message")
        keys: ["Shift+Left"]
        yields: true
        onTriggered: root.goBack(() => root.player.step(-1, true))
    }
    Command {
        name: "nextMessage"
        title: qsTr("Next message")
        keys: ["Shift+Right"]
        yields: true
        repeats: root.repeatsSteps
        onTriggered: root.goOn(root.stepsCluster, () => root.time.step(true))
    }
    Command {
        name: "slower"
        title: qsTr("Slower")
        keys: ["["]
        onTriggered: root.orSay(qsTr("This is the lowest speed."), () => root.pace(), () => root.time.scaleSpeed(0.5))
    }
    Command {
        name: "faster"
        title: qsTr("Faster")
        keys: ["]"]
        onTriggered: root.orSay(qsTr("This is the highest speed."), () => root.pace(), () => root.time.scaleSpeed(2))
    }
    Command {
        name: "autoSpeed"
        title: qsTr("Auto speed")
        when: root.time.autoAvailable && !root.time.autoSpeed
        onTriggered: root.time.useAutoSpeed()
    }
    Command {
        name: "now"
        title: qsTr("Go to now")
        hint: qsTr("Return to the present")
        words: qsTr("live present")
        keys: ["L"]
        onTriggered: root.goOn(false, () => root.player.follow())
    }
    Command {
        name: "bookmark"
        title: qsTr("Add a bookmark")
        keys: ["M"]
        needsKeyboard: true
        when: root.tapeShown
        onTriggered: root.bookmarkRequested()
    }
}
