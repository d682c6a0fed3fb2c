// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Footnote is a small, wrapped explanation below a control or a table. It takes no space while its text is empty.
import QtQuick
import Raftarium.Theme

TextLabel {
    width: parent ? parent.width : implicitWidth
    visible: text.length > 0
    quiet: true
    wrapMode: Text.Wrap
    elide: Text.ElideNone
    font.pixelSize: Theme.smallSize
}
