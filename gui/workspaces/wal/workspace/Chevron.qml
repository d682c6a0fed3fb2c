// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Chevron is the arrowhead of a branch or a menu. It points down or to the right.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property bool down: true

    width: 14 * Theme.u
    height: width

    Item {
        x: (root.width - width) / 2 - (root.down ? 0 : 2 * Theme.u)
        y: (root.height - height) / 2 - (root.down ? 2 * Theme.u : 0)
        width: 6 * Theme.u
        height: width
        rotation: root.down ? -45 : -135

        Rectangle {
            width: 1.4 * Theme.u
            height: parent.height
            antialiasing: true
            color: Theme.color.dim
        }
        Rectangle {
            y: parent.height - height
            width: parent.width
            height: 1.4 * Theme.u
            antialiasing: true
            color: Theme.color.dim
        }
    }
}
