// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These segments choose the format in which a value is shown.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Segments {
    required property ValueLines lines
    readonly property list<int> formats: [ValueLines.Decoded, ValueLines.Text, ValueLines.Json, ValueLines.Hex]

    choices: [qsTr("Decoded"), qsTr("Text"), qsTr("JSON"), qsTr("Hex")]
    letters: Theme.smallSize
    current: Array.from(formats).indexOf(lines.shownForm)
    enabled: lines.b > 0
    onChosen: index => lines.form = formats[index]
}
