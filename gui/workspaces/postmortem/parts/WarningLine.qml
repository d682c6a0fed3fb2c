// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WarningLine shows a sentence in full, after a warning icon.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

TextLabel {
    id: root

    leftPadding: icon.width + Theme.gap
    color: Theme.color.warning
    wrapMode: Text.Wrap
    elide: Text.ElideNone
    Accessible.role: Accessible.StaticText
    Accessible.name: text

    ReportIcon {
        id: icon
        y: (root.height / Math.max(root.lineCount, 1) - height) / 2
        kind: ReportIcon.Warning
        color: root.color
    }
}
