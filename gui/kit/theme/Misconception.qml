// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is often believed, and how it is.
import QtQuick
import Raftarium.Theme

Column {
    id: root

    required property var belief  // {wrong, right}
    property real size: Theme.bodySize

    spacing: Theme.gapSmall
    TextLabel {
        width: root.width
        text: "✕ " + root.belief.wrong
        isData: true
        color: Theme.color.danger
        font.pixelSize: root.size
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
    TextLabel {
        width: root.width
        text: "✓ " + root.belief.right
        isData: true
        font.pixelSize: root.size
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
}
