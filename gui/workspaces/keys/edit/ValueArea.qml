// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValueArea is a multiline field for a value. It shows line numbers if there is room.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Templates as T
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Rectangle {
    id: root

    property bool numbered: false
    property bool returnWrites: false  // else Ctrl+Return does
    readonly property alias value: value
    readonly property real wanted: area.implicitHeight + 2  // so high that all lines are seen
    signal done()
    signal escaped()

    function begin() {
        area.forceActiveFocus()
        if (!value.paged)
            area.selectAll()
    }
    // What is found next is selected, and so brought into view.
    function seek(backward: bool) {
        const at = value.nextFound(backward ? area.selectionStart : area.selectionEnd - 1, backward)
        if (at >= 0)
            area.select(at, at + value.sought.length)
    }
    // Asked again when the text is laid out anew, because it or its width has changed.
    function topOf(line: int, height: real, width: real): real {
        return height > 0 && width > 0 ? value.topOfLine(line) : 0
    }
    readonly property int sought: value.numberOfFound(area.selectionStart)

    radius: Theme.radiusSmall
    color: Theme.color.sunken
    border.width: area.activeFocus ? 2 : 1
    border.color: value.form !== TypedBytes.Text ? Theme.color.warning
                : area.activeFocus ? Theme.color.accent : Theme.color.strongLine
    onActiveFocusChanged: if (activeFocus) area.forceActiveFocus()

    ValueText {
        id: value
        document: area.textDocument
        onCursorRequested: position => area.cursorPosition = position
    }

    Item {
        id: numbers
        readonly property int first: visible ? value.lineAt(flick.contentY - area.topPadding) : 0
        readonly property int shown: visible
            ? Math.min(value.lines - first, Math.ceil(height / (Theme.bodySize * 1.2)) + 1) : 0
        anchors { left: parent.left; top: parent.top; bottom: parent.bottom; margins: 2 }
        width: visible ? (String(value.firstLine + value.lines).length + 1) * Theme.bodySize * 0.62 + Theme.gapSmall : 0
        visible: root.numbered
        clip: true
        Repeater {
            model: numbers.shown
            TextLabel {
                required property int index
                readonly property int line: numbers.first + index
                y: root.topOf(line, area.contentHeight, area.width) + area.topPadding - flick.contentY
                width: numbers.width - Theme.gapSmall
                text: `${value.firstLine + line + 1}`
                isData: true
                fixed: true
                quiet: true
                horizontalAlignment: Text.AlignRight
            }
        }
    }
    Flickable {
        id: flick
        anchors { left: numbers.right; right: parent.right; top: parent.top; bottom: parent.bottom; margins: 2 }
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }
        T.TextArea.flickable: T.TextArea {
            id: area
            implicitHeight: contentHeight + topPadding + bottomPadding
            implicitWidth: contentWidth + leftPadding + rightPadding
            leftPadding: Theme.gap
            rightPadding: Theme.gap + (root.numbered ? 0 : sign.width)
            topPadding: (Theme.controlHeight - Theme.bodySize * 1.25) / 2 - 2
            bottomPadding: topPadding
            placeholderText: qsTr("value")
            placeholderTextColor: Theme.color.dim
            font.family: Theme.mono
            font.pixelSize: Theme.bodySize
            font.preferShaping: false
            color: Theme.color.text
            selectionColor: Theme.color.accent
            selectedTextColor: Theme.color.onAccent
            selectByMouse: true
            persistentSelection: true
            wrapMode: TextEdit.WrapAtWordBoundaryOrAnywhere
            textFormat: TextEdit.PlainText
            Accessible.name: placeholderText

            // Select All means the whole value, although the field holds only one page of it.
            property bool allPagesSelected: false
            onSelectedTextChanged: allPagesSelected = false
            onPreeditTextChanged: if (allPagesSelected) value.removeAll()

            function selectAllPages() {
                selectAll()
                allPagesSelected = value.paged
            }
            function copySelection() {
                if (allPagesSelected)
                    value.copyAll()
                else
                    copy()
            }
            function cutSelection() {
                copySelection()
                if (allPagesSelected)
                    value.removeAll()
                else
                    remove(selectionStart, selectionEnd)
            }
            function pasteOverSelection() {
                if (allPagesSelected)
                    value.removeAll()
                value.paste(selectionStart, selectionEnd, false)
            }
            function writeOr(event: var) {
                const writes = root.returnWrites ? !(event.modifiers & Qt.ShiftModifier)
                    : event.modifiers & Qt.ControlModifier
                if (writes) {
                    root.done()
                    return
                }
                if (allPagesSelected)
                    value.removeAll()
                remove(selectionStart, selectionEnd)
                insert(cursorPosition, "\n")  // by itself Shift+Return makes another sign than a line's end
            }
            Keys.onReturnPressed: event => writeOr(event)
            Keys.onEnterPressed: event => writeOr(event)
            // The linter of Qt 6.4 does not know StandardKey.
            // qmllint disable unqualified
            Keys.onPressed: event => {
                event.accepted = true
                if (event.matches(StandardKey.SelectAll)) {
                    selectAllPages()
                } else if (event.matches(StandardKey.Copy)) {
                    copySelection()
                } else if (event.matches(StandardKey.Cut)) {
                    cutSelection()
                } else if (event.matches(StandardKey.Paste)) {
                    pasteOverSelection()
                } else {
                    const types = event.text >= " " && !(event.modifiers & Qt.ControlModifier)
                    const deletes = event.key === Qt.Key_Backspace || event.key === Qt.Key_Delete
                    if (allPagesSelected && (types || deletes))
                        value.removeAll()
                    event.accepted = false
                }
            }
            // qmllint enable unqualified
            Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape  // else it is the window's
            Keys.onEscapePressed: root.escaped()
            TextLabel {
                anchors.fill: parent
                anchors.leftMargin: Theme.gap
                anchors.topMargin: area.topPadding
                visible: area.length === 0 && area.preeditText.length === 0
                text: area.placeholderText
                verticalAlignment: Text.AlignTop
                quiet: true
                fixed: true
            }
            MouseArea {  // what is selected elsewhere comes with its bytes, too
                anchors.fill: parent
                acceptedButtons: Qt.MiddleButton
                cursorShape: Qt.IBeamCursor
                onClicked: event => {
                    const at = area.positionAt(event.x, event.y)
                    value.paste(at, at, true)
                }
            }
            MenuGesture { onRequested: at => menu.openAt(at) }
        }
    }
    PopupMenu {
        id: menu
        onClosed: area.forceActiveFocus()

        MenuEntry {
            text: qsTr("Cut")
            enabled: area.selectionEnd > area.selectionStart
            onChosen: area.cutSelection()
        }
        MenuEntry {
            text: qsTr("Copy")
            enabled: area.selectionEnd > area.selectionStart
            onChosen: area.copySelection()
        }
        MenuEntry {
            text: qsTr("Paste")
            // A page gets the browser's clipboard only with the shortcut.
            why: Platform.inBrowser ? qsTr("In a browser, paste with Ctrl+V.") : ""
            onChosen: area.pasteOverSelection()
        }
        MenuEntry {
            text: qsTr("Select all")
            onChosen: area.selectAllPages()
        }
    }
    FormSign {
        id: sign
        anchors { right: parent.right; top: parent.top; margins: 2 }
        visible: !root.numbered
        form: value.form
        problem: value.problem
        onNext: form => value.form = form
    }
}
