// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button shows two overlapping sheets, the icon for copying.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

IconButton {
    id: root

    size: Theme.titleSize * 1.6

    Repeater {
        model: [-7, -4]

        Rectangle {
            required property int modelData

            x: root.width / 2 + modelData * Theme.u
            y: root.height / 2 + modelData * Theme.u
            width: 10 * Theme.u
            height: width
            radius: 2
            color: Theme.color.panel
            border.color: Theme.color.dim
        }
    }
}
