// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StartingDots shows five circles that pulse in turn, like five nodes that are starting.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Row {
    id: root

    property bool running: false
    property color color: Theme.color.accent

    spacing: Theme.gapLarge

    Repeater {
        model: 5

        Rectangle {
            id: dot

            required property int index

            width: 18 * Theme.u
            height: width
            radius: width / 2
            color: "transparent"
            border.width: 2
            border.color: root.color
            Component.onCompleted: opacity = 0.35

            SequentialAnimation on opacity {
                running: root.running && !Theme.reducedMotion
                loops: Animation.Infinite

                PauseAnimation { duration: dot.index * Theme.moveMs / 2 }
                NumberAnimation {
                    to: 1
                    duration: Theme.moveMs
                }
                NumberAnimation {
                    to: 0.35
                    duration: 2 * Theme.moveMs
                }
                PauseAnimation { duration: (5 - dot.index) * Theme.moveMs / 2 }
            }
        }
    }
}
