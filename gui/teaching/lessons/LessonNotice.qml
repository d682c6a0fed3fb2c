// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonNotice shows for a few seconds what the student just did, as a command, or why it could not be done.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property bool bad: false
    readonly property bool shown: words.text.length > 0 || line.command.length > 0
    readonly property real messageWidth: words.text.length > 0 ? metrics.advanceWidth : 0

    implicitHeight: words.implicitHeight
    Accessible.role: Accessible.AlertMessage
    Accessible.name: words.text.length > 0 ? words.text : line.command
    Accessible.ignored: !shown

    Connections {
        target: root.session.actions
        function onToast(text: string, command: string, bad: bool) {
            words.text = text
            line.command = text.length > 0 ? "" : command
            root.bad = bad
            leave.restart()
        }
    }
    QtObject {
        readonly property string waitingText: root.session.time.waitingText

        onWaitingTextChanged: {
            words.text = waitingText
            line.command = ""
            root.bad = false
            leave.stop()
        }
    }
    Timer {
        id: leave
        interval: root.bad ? 2 * Theme.toastMs : Theme.toastMs
        onTriggered: if (hover.hovered) restart(); else words.text = line.command = ""
    }
    HoverHandler { id: hover }
    TextMetrics {
        id: metrics
        font: words.font
        text: words.text
    }
    TextLabel {
        id: words
        objectName: "lessonNotice"
        anchors.right: parent.right
        width: parent.width
        horizontalAlignment: Text.AlignRight
        wrapMode: Text.Wrap
        maximumLineCount: 2
        color: root.bad ? Theme.color.danger : Theme.color.text
        font.weight: root.bad ? Font.DemiBold : Font.Normal
    }
    CommandLabel {
        id: line
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        width: Math.min(implicitWidth, parent.width)
        visible: width >= Math.min(implicitWidth, 16 * Theme.bodySize)  // a shorter stub would say nothing
        quiet: true
        maximumLineCount: 1
    }
    Hint { text: words.text; shown: hover.hovered && words.truncated }
}
