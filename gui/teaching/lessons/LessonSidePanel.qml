// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonSidePanel slides in next to the stage with a lesson's question, election timers or results. Its width is the
// room that the stage has to leave, and changes smoothly so that the stage never jumps. A question without a picture
// takes the place of the stage.
import QtQuick
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property LessonPlayer lessons  // may be null
    required property Session session
    property real panelWidth: 418 * Theme.u
    property real fullWidth: panelWidth  // of the stage and the panel together
    property real spacing: Theme.gap  // between the stage and the panel
    property bool showsSteps: true    // questions and timers
    property bool showsResults: true
    property bool buttonsShown: true

    readonly property Component content: {
        if (!lessons?.active)
            return null
        if (lessons.state === LessonPlayer.Finished)
            return showsResults ? results : null
        if (!showsSteps)
            return null
        return lessons.timersShown ? timers : lessons.question.text.length > 0 ? question : null
    }
    readonly property bool open: content !== null
    readonly property bool moving: openness !== (open ? 1 : 0)
    readonly property bool alone: (lessons?.active ?? false) && lessons.stageHidden
    readonly property real takenWidth: Math.round(openness * (panelWidth + spacing))  // from a stage that is shown
    property real openness: open ? 1 : 0

    width: alone ? fullWidth : takenWidth
    clip: moving && !alone

    Behavior on openness {
        NumberAnimation {
            duration: 2 * Theme.moveMs
            easing.type: Easing.InOutQuad
        }
    }
    // This card stays while the panel slides out after its content is gone.
    Card {
        anchors.fill: loader
        visible: !root.open && root.moving
    }
    Loader {
        id: loader
        x: root.alone ? 0 : root.spacing
        width: root.alone ? root.fullWidth : root.panelWidth
        height: root.height
        sourceComponent: root.content
    }

    // Qt 6.4's Loader cannot take components from a bound file.
    // qmllint disable unqualified
    Component {
        id: question
        LessonQuestion {
            lessons: root.lessons
            buttonsShown: root.buttonsShown
            large: root.alone
        }
    }
    Component {
        id: timers
        LessonTimers { session: root.session }
    }
    Component {
        id: results
        LessonEnd { lessons: root.lessons }
    }
    // qmllint enable unqualified
}
