// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The name of a mark while it is written. Enter keeps it, Escape leaves it as it was, no name removes the mark.
import QtQuick
import Raftarium.Timeline
import Raftarium.Models
import Raftarium.Theme

Field {
    id: field

    required property TimelineItem tape
    required property Session session
    property real at: 0

    function edit(time: real) {
        at = time
        text = session.marks.nameAt(time)
        x = Math.max(0, Math.min(tape.playheadX(), tape.width - width))
        visible = true
        forceActiveFocus()
        selectAll()
    }
    function end() {
        visible = false
        focus = false
    }

    visible: false
    y: Math.min(tape.tapeTop + tape.tapeHeight, tape.height - height)
    width: 190 * Theme.u
    placeholderText: qsTr("Bookmark name")
    Keys.onEscapePressed: end()
    onActiveFocusChanged: if (!activeFocus) visible = false
    onAccepted: {
        if (text.trim().length > 0) session.marks.set(at, text)
        else session.marks.remove(at)
        end()
    }
}
