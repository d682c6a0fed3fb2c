// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeCell is a table cell that shows its full text in a tooltip when the text does not fit.
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

TableCell {
    id: root

    isData: true
    clip: true  // stacked accents in a name must not spill into other rows

    HoverHandler { id: hover }
    Hint {
        shown: hover.hovered && root.truncated
        text: root.text
        isData: true
    }
}
