// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CommandBox shows a shell command that can be selected, and a button that copies all of it.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property string command
    property bool quiet: false
    property bool copyBelow: false  // leaves the whole width to the command
    readonly property int lineCount: text.lineCount
    property bool framed: compact
    // A compact box has an icon for its button, and shows `brief` until it has the focus.
    property bool compact: false
    property string brief: command
    readonly property bool focused: activeFocus || text.activeFocus
    readonly property real inset: compact ? 5 * Theme.u : framed ? Theme.gap : 0
    readonly property real textHeight: Math.min(text.contentHeight, (compact ? 40 : 8) * 1.4 * Theme.smallSize)

    implicitHeight: command.length === 0 ? 0
        : 2 * inset + (compact ? textHeight : copyBelow ? textHeight + copy.height : Math.max(copy.height, textHeight))
    radius: Theme.radiusSmall
    color: framed ? Theme.color.sunken : "transparent"
    border.width: !compact ? 0 : focused ? 2 : 1
    border.color: focused ? Theme.color.accent : Theme.color.line
    activeFocusOnTab: compact
    Accessible.role: Accessible.Grouping
    Accessible.name: qsTr("Command")
    Keys.onShortcutOverride: event => event.accepted = event.matches(StandardKey.Copy)
    Keys.forwardTo: [text]

    ScrollPane {
        id: flick
        x: root.framed ? Theme.gap : 0
        y: root.inset
        width: (root.compact ? icon.x : root.copyBelow ? root.width - x : copy.x - Theme.gapSmall) - x
        height: (root.copyBelow ? copy.y : root.height - y) - y
        contentHeight: text.contentHeight
        TextEdit {
            id: text
            readonly property bool isData: true
            // U+2060 joins, see CommandLabel. It is no part of the command.
            readonly property string selectedCommand: selectedText.replace(/\u2060/g, "").replace(/\u2029/g, "\n")
            width: flick.width
            text: (root.focused ? root.command : root.brief).replace(/-/g, "\u2060-\u2060")
            textFormat: TextEdit.PlainText
            wrapMode: TextEdit.Wrap
            readOnly: true
            selectByMouse: true
            font.family: Theme.mono
            font.pixelSize: Theme.smallSize - (root.compact ? 1 : 0)
            font.preferShaping: false
            color: root.quiet ? Theme.color.dim : Theme.color.text
            selectionColor: Theme.color.accent
            selectedTextColor: Theme.color.onAccent
            Accessible.role: Accessible.StaticText
            Accessible.name: root.command
            Keys.onPressed: event => {
                event.accepted = event.matches(StandardKey.Copy)
                if (event.accepted && selectedCommand.length > 0)
                    Clip.copy(selectedCommand)
                else if (event.accepted)
                    icon.clicked()
            }
            PointHandler { onActiveChanged: if (!active) taken.ask() }
            Later { id: taken; onDue: if (text.selectedText.length > 0) Clip.select(text.selectedCommand) }
        }
    }
    CopyButton {
        id: icon
        x: root.width - width - y
        y: 2 * Theme.u
        visible: root.compact
        focusPolicy: Qt.NoFocus
        hint: root.brief === root.command ? qsTr("Copy command") : qsTr("Copy the full command")
        onClicked: Clip.copy(root.command)
    }
    PushButton {
        id: copy
        x: root.width - width - root.inset
        y: root.copyBelow ? root.height - height - root.inset : root.inset
        visible: root.command.length > 0 && !root.compact
        width: contentItem.implicitWidth + 2 * Theme.gap
        height: Theme.controlHeight * 0.85
        text: qsTr("Copy")
        hint: qsTr("Copy command")
        onClicked: Clip.copyCommand(root.command)
    }
}
