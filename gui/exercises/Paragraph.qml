// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Paragraph is a label that fills its parent's width and wraps instead of eliding.
import QtQuick
import Raftarium.Theme

TextLabel {
    width: parent ? parent.width : implicitWidth
    wrapMode: Text.Wrap
    elide: Text.ElideNone
}
