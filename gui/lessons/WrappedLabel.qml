// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WrappedLabel is a label that wraps onto as many lines as it needs.
import QtQuick
import Raftarium.Theme

TextLabel {
    wrapMode: Text.Wrap
    elide: Text.ElideNone
}
