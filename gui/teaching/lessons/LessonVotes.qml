// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonVotes shows how many students voted for a choice in one round. While the question is open, the number can be
// typed in.
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property bool afterDiscussion
    required property int votes  // -1 if they were not counted
    required property int maxVotes
    required property bool editable
    signal edited(int votes)

    implicitHeight: editable ? Math.ceil(1.55 * Theme.bodySize) : label.implicitHeight

    TextLabel {
        id: label
        anchors.verticalCenter: parent.verticalCenter
        text: root.afterDiscussion ? qsTr("2nd vote") : qsTr("1st vote")
        quiet: !root.afterDiscussion
        font.pixelSize: Theme.smallSize
    }
    ProgressTrack {
        anchors.verticalCenter: parent.verticalCenter
        x: label.width + Theme.gap
        width: (root.editable ? field.x : count.x) - x - Theme.gap
        visible: width > 2 * Theme.gap && root.votes > 0
        fraction: root.votes / root.maxVotes
        opacity: root.afterDiscussion ? 1 : 0.55
    }
    TextLabel {
        id: count
        anchors.right: parent.right
        anchors.verticalCenter: parent.verticalCenter
        visible: !root.editable
        text: root.votes >= 0 ? root.votes : "–"
        isData: true
        fixed: true
        font.pixelSize: Theme.smallSize
    }
    Field {
        id: field
        objectName: root.afterDiscussion ? "votesAfter" : "votesBefore"
        anchors.right: parent.right
        width: 52 * Theme.u
        height: root.height
        topPadding: 0
        bottomPadding: 0
        visible: root.editable
        validator: IntValidator {
            bottom: 0
            top: 9999
        }
        inputMethodHints: Qt.ImhDigitsOnly
        Accessible.name: root.afterDiscussion ? qsTr("after discussion") : qsTr("before discussion")
        // The text is not bound, so that typing is not disturbed.
        onVisibleChanged: text = root.votes >= 0 ? root.votes : ""
        Component.onCompleted: text = root.votes >= 0 ? root.votes : ""
        onTextEdited: root.edited(Number(text))
    }
}
