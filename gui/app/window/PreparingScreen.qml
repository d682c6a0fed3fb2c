// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PreparingScreen takes the place of the stage while a lesson sets up its cluster or replays its earlier steps.
import QtQuick
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Theme

SmoothRectangle {
    id: root

    required property LessonPlayer lessons  // may be null

    objectName: "lessonPreparing"
    color: Theme.color.stage
    border.color: Theme.color.line
    border.width: lessons?.sheet ? 0 : 1
    radius: Theme.radius

    Column {
        anchors.centerIn: parent
        width: parent.width - 4 * Theme.gapLarge
        spacing: Theme.gapLarge

        StartingDots {
            anchors.horizontalCenter: parent.horizontalCenter
            running: root.visible
        }
        WrappedLabel {
            horizontalAlignment: Text.AlignHCenter
            text: root.lessons?.state === LessonPlayer.Resuming ? qsTr("Replaying the lesson up to this step…")
                                                                : qsTr("Preparing the cluster…")
            quiet: true
            font.pixelSize: Theme.headingSize
        }
    }
}
