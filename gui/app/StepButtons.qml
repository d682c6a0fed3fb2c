// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These three buttons move between captions, with or without a lesson. They sit at the right end of the timeline and
// keep their positions when their labels change.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Row {
    id: root

    required property Session session
    required property Caption caption
    property LessonPlayer lessons: null
    property Laboratory laboratory: null  // while it is open
    property bool brief: false         // signs alone
    property bool asksBeside: false    // the question has its own Reveal button
    required property WindowMode mode
    readonly property bool asking: mode.inLesson && lessons.standing === LessonPlayer.Asking

    readonly property bool large: mode.current === WindowMode.Sheet
    readonly property int letters: large ? Theme.headingSize : Theme.bodySize
    readonly property real buttonHeight: (large ? 64 : 44) * Theme.u
    property bool paused: false  // sheet mode stays on the current caption

    onLargeChanged: paused = false
    function togglePlay() {
        if (laboratory)
            laboratory.togglePlayback()
        else if (mode.current === WindowMode.Sheet)
            paused = !paused
        else
            session.player.togglePlay()
    }
    function goBack() { mode.inLesson ? lessons.goBack() : caption.goBack() }
    function goOn() {
        if (!mode.inLesson)
            caption.goOn()
        else if (asking)
            lessons.reveal()
        else if (caption.slowly && lessons.standing === LessonPlayer.Told)
            session.player.follow()
        else
            lessons.goOn()
    }
    function repeat() { if (!laboratory) mode.inLesson ? caption.tell(lessons.storyBegin(), lessons.storyEnd()) : caption.again() }

    spacing: Theme.gap

    PushButton {
        objectName: "lessonBack"
        height: root.buttonHeight
        letters: root.letters
        width: root.brief ? height : implicitWidth
        text: root.brief ? "←" : qsTr("← Back")
        isData: root.brief
        Accessible.name: qsTr("Back")
        hint: root.mode.inLesson ? qsTr("Go back one step and rewind the cluster view to that moment (← or Page Up)") : qsTr("Go back one caption and rewind the cluster view to that moment (←)")
        enabled: root.mode.inLesson ? root.lessons.canGoBack : root.caption.canGoBack
        onClicked: root.goBack()
    }
    PushButton {
        objectName: "slowly"
        height: root.buttonHeight
        letters: root.letters
        width: root.brief ? height : implicitWidth
        text: root.brief ? "↻" : qsTr("↻ Replay slowly")
        isData: root.brief
        Accessible.name: qsTr("Replay slowly")
        hint: qsTr("Replay this step at 1/10 speed. The cluster keeps running. (S)")
        outlined: root.caption.slowly
        enabled: root.mode.inLesson ? root.lessons.canRepeat : root.caption.canGoBack
        onClicked: root.repeat()
    }
    PushButton {
        objectName: "lessonNext"
        readonly property bool reveals: root.asking && !root.asksBeside
        height: root.buttonHeight
        letters: root.letters
        // Reserve the width of the longer label.
        width: root.brief ? height : Math.ceil(Math.max(next.advanceWidth, reveal.advanceWidth) + 2 * Theme.gapLarge)
        text: root.brief ? "→" : reveals ? qsTr("Reveal") : qsTr("Next →")
        isData: root.brief
        Accessible.name: reveals ? qsTr("Reveal") : qsTr("Next")
        hint: root.mode.inLesson ? qsTr("→ or Page Down (works with clickers)") : qsTr("Go to the next caption, or return to live if this is the last caption (→)")
        primary: enabled
        enabled: reveals || (root.mode.inLesson ? root.lessons.canGoOn : root.caption.canGoOn)
        onClicked: root.goOn()
        TextMetrics { id: next; font.family: Theme.sans; font.pixelSize: root.letters; font.weight: Font.DemiBold; text: qsTr("Next →") }
        TextMetrics { id: reveal; font: next.font; text: qsTr("Reveal") }
    }
    // Presentation clickers also work in a lesson. On a question, going forward reveals the answer.
    Shortcut { sequences: ["Right", "PgDown"]; enabled: root.mode.inLesson && (root.lessons.canGoOn || root.asking); onActivated: root.goOn() }
    Shortcut { sequences: ["Left", "PgUp"]; enabled: root.mode.inLesson && root.lessons.canGoBack; onActivated: root.goBack() }
}
