// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProgressTrack is the bar that shows how much of a long task is done.
import QtQuick
import Raftarium.Theme

SmoothRectangle {
    id: root

    property real fraction: 0  // from 0 to 1

    implicitHeight: 6 * Theme.u
    radius: height / 2
    color: Theme.color.track
    Accessible.role: Accessible.ProgressBar

    SmoothRectangle {
        width: Math.max(height, root.width * root.fraction)
        height: root.height
        radius: root.radius
        color: Theme.color.accent
    }
}
