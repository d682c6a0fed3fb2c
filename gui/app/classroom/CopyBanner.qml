// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyBanner says how the copy of a lesson's cluster differs from the original, and leads back to the lesson.
import QtQuick
import Raftarium.App
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property LessonCopy copy  // may be null
    required property Command backCommand

    implicitHeight: frame.height + Theme.gap

    Rectangle {
        id: frame
        width: root.width
        height: Math.ceil(Math.max(note.height, back.height) + Theme.gap)
        radius: Theme.radius
        color: Theme.color.selection

        WrappedLabel {
            id: note
            objectName: "copyNote"
            x: Theme.gapLarge
            anchors.verticalCenter: parent.verticalCenter
            width: back.x - x - Theme.gap
            font.pixelSize: Theme.smallSize
            text: [
                qsTr("This is a temporary copy of the lesson’s cluster at step %1.").arg(root.copy?.step ?? 0),
                root.copy?.showedPast ? qsTr("Earlier moments can’t be copied.") : "",
                root.copy?.exact ? qsTr("It starts paused at that exact moment. Act on it, or click Run.")
                                 : qsTr("The nodes restarted from their disks, so there is a new election. Clients, "
                                        + "watches, stalls and messages in flight were not copied."),
                root.copy?.ruleDisabled ? qsTr("The Raft rule is still disabled.") : ""
            ].filter(sentence => sentence.length > 0).join(HanLine.chinese ? "" : " ")
        }
        CommandButton {
            id: back
            objectName: "backToLesson"
            x: frame.width - width - Theme.gapSmall
            anchors.verticalCenter: parent.verticalCenter
            primary: true
            command: root.backCommand
        }
    }
}
