// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A text in a row of a table, at a place of its TableHead.
import QtQuick
import Raftarium.Theme

TextLabel {
    required property var at

    x: at.x
    width: at.width
    height: parent ? parent.height : implicitHeight
    visible: at.width > 0
    horizontalAlignment: at.right ? Text.AlignRight : Text.AlignLeft
}
