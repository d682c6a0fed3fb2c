// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A text in the app's typeface and colour; one line unless a user of it says otherwise.
import QtQuick
import Raftarium.Theme

Text {
    property bool quiet: false  // in the dim colour
    property bool fixed: false  // in the monospaced typeface
    // Not a text of the app but data: a name, a key, a value, a number, a command, a path. It is the same in every language.
    property bool isData: false

    font.family: fixed ? Theme.mono : Theme.sans
    font.pixelSize: Theme.bodySize
    // Shaping would draw "!=" and "->" as one symbol, and the x in "0x39" as a multiplication sign.
    font.preferShaping: !fixed && !text.includes("0x")
    color: quiet ? Theme.color.dim : Theme.color.text
    elide: Text.ElideRight
    textFormat: Text.PlainText
    verticalAlignment: Text.AlignVCenter
    Accessible.role: Accessible.StaticText
    Accessible.name: textFormat === Text.PlainText ? text : text.replace(/<[^>]*>/g, "")
    Accessible.ignored: text.length === 0
    readonly property bool padded: HanLine.chinese && !HanLine.has(text)
    topPadding: padded ? HanLine.above * font.pixelSize : 0
    bottomPadding: padded ? HanLine.below * font.pixelSize : 0
}
