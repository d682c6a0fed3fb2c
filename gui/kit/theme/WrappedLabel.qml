// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WrappedLabel is a paragraph that is as wide as its parent and is never cut off.
import QtQuick
import Raftarium.Theme

TextLabel {
    width: parent?.width ?? 0
    wrapMode: Text.Wrap
    elide: Text.ElideNone
}
