// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A line of a value, of which a part may be selected.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: item

    required property int index
    required property string line
    required property string sign
    required property int folded
    required property bool wrapped
    property bool signed: false
    property int from: 0  // of what is selected
    property int to: 0
    readonly property int length: line.length
    readonly property color ink: sign === "+" ? Theme.color.accent : Theme.color.danger

    function placeAt(x: real): int {
        return folded > 0 ? 0 : text.positionAt(x - text.x, text.height / 2)
    }
    function mark() {
        if (to > from)
            text.select(from, to)
        else
            text.deselect()
    }

    height: Math.round(Theme.smallSize * 1.4)
    color: sign.length > 0 ? Qt.alpha(ink, 0.2) : "transparent"
    onFromChanged: mark()
    onToChanged: mark()
    onLineChanged: mark()

    TextLabel {
        x: Theme.gap
        height: parent.height
        text: item.folded > 0 ? "⋯" : item.wrapped ? "" : item.sign
        isData: true
        fixed: true
        color: item.folded > 0 ? Theme.color.dim : item.ink
        font.pixelSize: Theme.smallSize
        font.weight: Font.Bold
    }
    TextEdit {
        id: text
        readonly property bool isData: true
        x: Theme.gap + (item.signed ? Theme.smallSize : 0)
        height: parent.height
        visible: item.folded === 0
        text: item.line
        textFormat: TextEdit.PlainText
        readOnly: true
        enabled: false  // the list has the pointer
        selectByMouse: false
        persistentSelection: true
        tabStopDistance: 4 * digit.advanceWidth
        verticalAlignment: TextEdit.AlignVCenter
        font.family: Theme.mono
        font.pixelSize: Theme.smallSize
        font.preferShaping: false
        color: Theme.color.text
        selectionColor: Theme.color.accent
        selectedTextColor: Theme.color.onAccent
        Accessible.role: Accessible.StaticText
        Accessible.name: item.line
    }
    TextMetrics { id: digit; font: text.font; text: "0" }
    TextLabel {
        x: text.x
        height: parent.height
        visible: item.folded > 0
        text: item.folded > 0 ? qsTr("%Ln unchanged lines", "", item.folded) : ""
        quiet: true
        font.pixelSize: Theme.smallSize
    }
}
