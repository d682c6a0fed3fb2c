// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These three buttons move between a lesson's steps. They sit at the right end of the timeline and keep their positions
// when their labels change, unless Next names a task's action. In free play they are hidden, and only their
// functions serve the keys.

pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Row {
    id: root

    required property Session session
    required property Caption caption
    property LessonPlayer lessons: null
    property Laboratory laboratory: null  // while it is open
    property bool brief: false         // arrows without words
    property bool asksBeside: false    // the question has its own Reveal button
    required property WindowMode mode
    readonly property bool asking: mode.inLesson && lessons.state === LessonPlayer.Asking

    readonly property bool large: mode.sheet
    readonly property int letters: large ? Theme.headingSize : Theme.bodySize
    readonly property real buttonHeight: (large ? 64 : 44) * Theme.u
    property bool paused: false  // sheet mode stays on the current caption

    onLargeChanged: paused = false
    function togglePlay() {
        if (laboratory) {
            laboratory.togglePlayback()
        } else if (mode.sheet) {
            paused = !paused
            if (session.time.controlsCluster && session.time.paused !== paused)
                session.time.togglePause()
        } else {
            session.time.togglePause()
        }
    }
    function goBack() { mode.inLesson ? lessons.goBack() : caption.goBack() }
    function goOn() {
        if (!mode.inLesson && session.time.showsPausedCluster)
            session.time.step(false)
        else if (!mode.inLesson)
            caption.goOn()
        else if (caption.slowly && lessons.state === LessonPlayer.Reading && lessons.replayedStep === 0)
            session.player.follow()
        else
            lessons.next()
    }
    function repeat() {
        if (mode.inLesson && lessons.canReplay)
            caption.tell(lessons.replayStart(), lessons.replayEnd())
        else if (!mode.guided)
            caption.again()
    }

    spacing: Theme.gap

    PushButton {
        objectName: "lessonBack"
        height: root.buttonHeight
        letters: root.letters
        width: root.brief ? height : implicitWidth
        text: root.brief ? "←" : qsTr("← Back")
        isData: root.brief
        Accessible.name: qsTr("Back")
        hint: qsTr("Go back one step and rewind the cluster view to that moment (← or Page Up)")
        enabled: root.mode.inLesson && root.lessons.canGoBack
        onClicked: root.goBack()
    }
    PushButton {
        objectName: "slowly"
        visible: !nextButton.taskAction  // it has nothing to replay then, and Next needs the room
        height: root.buttonHeight
        letters: root.letters
        width: root.brief ? height : implicitWidth
        text: root.brief ? "↻" : qsTr("↻ Replay slowly")
        isData: root.brief
        Accessible.name: qsTr("Replay slowly")
        hint: qsTr("Replay this step at 1/10 speed. The cluster keeps running. (S)")
        outlined: root.caption.slowly
        enabled: root.mode.inLesson && root.lessons.canReplay
        onClicked: root.repeat()
    }
    PushButton {
        id: nextButton

        readonly property bool reveals: root.asking && !root.asksBeside
        readonly property bool queued: root.mode.inLesson && root.lessons.nextQueued
        readonly property bool atCaption: !root.mode.inLesson || root.lessons.state === LessonPlayer.Reading
                                          || root.lessons.state === LessonPlayer.Reviewing
        readonly property var labels: [qsTr("Next →"), qsTr("Reveal"), qsTr("Queued"), qsTr("Find out"),
                                       qsTr("Do it →")]
        readonly property bool starts: root.mode.inLesson && root.lessons.awaitsStart
        readonly property string label:
            labels[queued ? 2 : starts ? 4 : !reveals ? 0 : root.lessons.question.tested ? 3 : 1]
        readonly property string taskAction: root.mode.inLesson && !queued ? root.lessons.action : ""

        objectName: "lessonNext"
        height: root.buttonHeight
        letters: root.letters
        width: root.brief && !taskAction ? height
             : Math.ceil(Math.max(...labels.concat(text).map(one => metrics.widthOf(one)))) + 2 * Theme.gapLarge
        text: taskAction ? `${taskAction} →` : root.brief ? "→" : label
        isData: root.brief || taskAction.length > 0
        Accessible.name: taskAction || (queued || reveals ? label : qsTr("Next"))
        hint: qsTr("→ or Page Down (works with clickers)")
        primary: enabled && !queued && (reveals || starts || atCaption)
        outlined: queued
        enabled: root.mode.inLesson && root.lessons.canGoNext
        onClicked: root.goOn()

        FontMetrics {
            id: metrics

            // Reading the font makes bindings that call this function depend on it.
            function widthOf(label: string): real { return font.pixelSize > 0 ? advanceWidth(label) : 0 }

            font.family: Theme.sans
            font.pixelSize: root.letters
            font.weight: Font.DemiBold
        }
        ProgressTrack {
            x: Theme.gap
            y: nextButton.height - 1.75 * height - 1
            width: nextButton.width - 2 * x
            height: Theme.gapSmall
            visible: nextButton.queued
            fraction: root.lessons?.queueProgress ?? 0
        }
    }
    Connections {
        target: root.lessons
        function onReplayRequested() { root.caption.replay(root.lessons.replayStart(), root.lessons.replayEnd()) }
    }
    LessonKeys {
        lessons: root.lessons
        onNextPressed: root.goOn()
    }
}
