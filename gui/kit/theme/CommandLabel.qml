// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A command as it is typed in a terminal. A line of it ends between words; only a word that is longer than the line is
// broken.
import QtQuick
import Raftarium.Theme

TextLabel {
    property string command

    // U+2060 joins: without it a line could end behind the hyphen of an option.
    text: command.replace(/-/g, "\u2060-\u2060")
    isData: true
    fixed: true
    wrapMode: Text.Wrap
    font.pixelSize: Theme.smallSize
    Accessible.name: command
}
