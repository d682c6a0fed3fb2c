// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This delegate shows a line of a value or a diff, or a fold that stands for several lines.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    required property int index
    required property string line
    required property string sign
    required property int folded
    required property int foldedChanges
    required property bool wrapped
    required property int oldNumber
    required property int newNumber
    required property int markFrom
    required property int markTo
    required property int nameEnd
    property bool signed: false
    property real numberWidth: 0  // of one column of line numbers; 0 hides them
    property real textX: 0
    property bool current: false  // F7 went to this line
    property int from: 0  // the selected part
    property int to: 0
    readonly property int length: line.length
    readonly property color ink: sign === "+" ? Theme.color.accent : Theme.color.danger
    readonly property string foldCount: foldedChanges > 0
        ? qsTr("%Ln folded lines, %1 changed", "", folded).arg(foldedChanges)
        : signed ? qsTr("%Ln unchanged lines", "", folded) : qsTr("%Ln folded lines", "", folded)

    function placeAt(x: real): int {
        return folded > 0 ? 0 : content.positionAt(x - content.x, content.height / 2)
    }
    // Bindings pass the text and its width so that they are evaluated again when either changes.
    function xOf(position: int, text: string, width: real): real {
        return position > 0 && width > 0 ? content.positionToRectangle(Math.min(position, text.length)).x : 0
    }
    function select() {
        if (to > from)
            content.select(from, to)
        else
            content.deselect()
    }

    color: folded > 0 ? Theme.color.hover : sign.length > 0 ? Qt.alpha(ink, 0.13) : "transparent"
    onFromChanged: select()
    onToChanged: select()
    onLineChanged: select()

    component LineNumber: TextLabel {
        isData: true
        fixed: true
        quiet: true
        elide: Text.ElideNone
        leftPadding: 5
        fontSizeMode: Text.HorizontalFit
        minimumPixelSize: 8
        horizontalAlignment: Text.AlignRight
        font.pixelSize: Theme.smallSize - 1
    }
    LineNumber {
        width: root.numberWidth
        height: root.height
        visible: root.numberWidth > 0 && root.signed && root.oldNumber > 0 && !root.wrapped
        text: root.oldNumber
    }
    LineNumber {
        x: root.signed ? root.numberWidth : 0
        width: root.numberWidth
        height: root.height
        visible: root.numberWidth > 0 && root.newNumber > 0 && !root.wrapped
        text: root.newNumber
    }
    Rectangle {
        width: 3 * Theme.u
        height: root.height
        visible: root.current
        color: Theme.color.knob
    }
    TextLabel {
        x: Math.max(0, root.textX - 1.3 * Theme.smallSize)
        height: root.height
        text: root.folded > 0 ? "↕" : root.wrapped ? "" : root.sign
        isData: true
        fixed: true
        color: root.folded > 0 ? Theme.color.dim : root.ink
        font.pixelSize: Theme.smallSize
        font.weight: Font.Bold
    }
    Rectangle {
        readonly property real start: root.xOf(root.markFrom, content.text, content.contentWidth)
        x: content.x + start
        y: 1
        width: root.xOf(root.markTo, content.text, content.contentWidth) - start
        height: root.height - 2
        visible: root.markTo > root.markFrom
        radius: 3
        color: Qt.alpha(root.ink, 0.28)
    }
    TextEdit {
        id: content
        readonly property bool isData: true
        x: root.textX
        height: root.height
        visible: root.folded === 0
        text: root.line
        textFormat: TextEdit.PlainText
        readOnly: true
        enabled: false  // the list handles the pointer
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
        Accessible.name: root.line
    }
    Rectangle {  // dims the field name, so that the value stays plain text
        x: content.x
        width: root.xOf(root.nameEnd, content.text, content.contentWidth)
        height: root.height
        visible: root.numberWidth > 0 && root.sign.length === 0 && root.to === 0
        color: Qt.alpha(Theme.color.panel, 0.27)
    }
    TextMetrics {
        id: digit
        font: content.font
        text: "0"
    }
    TextLabel {
        x: content.x
        width: root.width - x - Theme.gap
        height: root.height
        visible: root.folded > 0
        text: !visible ? "" : root.length > 0 ? qsTr("%1: %2").arg(root.foldCount).arg(root.line) : root.foldCount
        quiet: true
        font.pixelSize: Theme.smallSize
    }
}
