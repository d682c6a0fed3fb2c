// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Shows or hides a part of the window. Its sign is the window with that part filled.
import QtQuick
import Raftarium.Theme

IconButton {
    id: control

    required property rect part  // of a window of 1 by 1
    required property bool shown

    checked: shown
    Accessible.checkable: true
    Accessible.checked: shown

    contentItem: Item {
        Rectangle {
            id: frame
            anchors.centerIn: parent
            width: 20 * Theme.u
            height: 15 * Theme.u
            radius: 3 * Theme.u
            color: "transparent"
            border.width: Math.max(1, 1.5 * Theme.u)
            border.color: control.shown ? Theme.color.accent : Theme.color.dim
            Rectangle {
                x: 3.5 * Theme.u + control.part.x * (frame.width - 7 * Theme.u)
                y: 3.5 * Theme.u + control.part.y * (frame.height - 7 * Theme.u)
                width: control.part.width * (frame.width - 7 * Theme.u)
                height: control.part.height * (frame.height - 7 * Theme.u)
                color: frame.border.color
            }
        }
    }
}
