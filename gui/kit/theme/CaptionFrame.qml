// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This band shows the caption above the stage. It always reserves two lines, so the layout does not move when the
// caption changes.
import QtQuick
import Raftarium.Theme

Card {
    property bool low: false    // for short windows
    property bool sheet: false  // frameless, and large enough for the back row
    readonly property int letters: sheet ? Math.max(Theme.captionSize, Math.round(Math.min(60 * Theme.u, width / 30)))
        : low ? Theme.captionSize : Math.max(Theme.captionSize, Math.round(34 * Theme.u))
    readonly property real bodyHeight: 2 * Math.ceil(1.24 * letters)

    readonly property real plainHeight: bodyHeight + (sheet ? 8 : low ? 16 : 26) * Theme.u

    implicitHeight: plainHeight
    color: sheet ? "transparent" : Theme.color.panel
    border.width: sheet ? 0 : 1
}
