// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProgressPips shows one segment for each item of a chapter, filled if the item is completed.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Browser
import Raftarium.Theme

Item {
    id: root

    required property var keys
    required property CourseProgress progress
    readonly property real pitch: (width + 2 * Theme.u) / Math.max(1, pips.count)

    implicitHeight: 4 * Theme.u

    Repeater {
        id: pips
        model: root.keys

        Rectangle {
            required property int index
            required property string modelData

            x: Math.round(index * root.pitch)
            width: Math.round((index + 1) * root.pitch - 2 * Theme.u) - x
            height: root.height
            radius: height / 2
            color: root.progress.isDone(modelData) ? Theme.color.accent : Theme.color.track
        }
    }
}
