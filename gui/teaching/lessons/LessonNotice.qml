// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonNotice shows for a few seconds what the student just did, as a command, or why it could not be done.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property bool shown: words.text.length > 0 || line.command.length > 0
    readonly property real messageWidth: words.text.length > 0 ? metrics.advanceWidth : 0

    implicitHeight: words.implicitHeight
    Accessible.role: Accessible.AlertMessage
    Accessible.onNameChanged: ScreenReader.announce(this, Accessible.name)
    Accessible.name: words.text.length > 0 ? words.text : line.command
    Accessible.ignored: !shown

    LatestNotice { id: latest; session: root.session; hovered: hover.hovered }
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
        text: latest.text
        horizontalAlignment: Text.AlignRight
        wrapMode: Text.Wrap
        maximumLineCount: 2
        color: latest.bad ? Theme.color.danger : Theme.color.text
        font.weight: latest.bad ? Font.DemiBold : Font.Normal
    }
    CommandLabel {
        id: line
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        width: Math.min(implicitWidth, parent.width)
        visible: width >= Math.min(implicitWidth, 16 * Theme.bodySize)  // a shorter stub would say nothing
        command: latest.text.length > 0 ? "" : latest.command
        quiet: true
        wrapMode: Text.NoWrap
        maximumLineCount: 1
    }
    Hint { text: words.text; shown: hover.hovered && words.truncated }
}
