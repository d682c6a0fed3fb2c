// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A command that stands there to be read, and taken along whole or in part.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme

Item {
    id: root

    property string command
    property bool quiet: false
    property bool copyBelow: false  // leaves the whole width to the command
    readonly property int lineCount: text.lineCount
    readonly property real textHeight: Math.min(text.contentHeight, 8 * 1.4 * Theme.smallSize)

    implicitHeight: command.length === 0 ? 0 : copyBelow ? textHeight + copy.height : Math.max(copy.height, textHeight)

    Flickable {
        id: flick
        width: root.copyBelow ? root.width : copy.x - Theme.gapSmall
        height: root.copyBelow ? copy.y : root.height
        contentHeight: text.contentHeight
        clip: true
        interactive: contentHeight > height + 1
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: C.ScrollBar {}
        TextEdit {
            id: text
            readonly property bool isData: true
            // U+2060 joins, see CommandLabel. It is no part of the command.
            readonly property string selectedCommand: selectedText.replace(/\u2060/g, "").replace(/\u2029/g, "\n")
            width: flick.width
            text: root.command.replace(/-/g, "\u2060-\u2060")
            textFormat: TextEdit.PlainText
            wrapMode: TextEdit.Wrap
            readOnly: true
            selectByMouse: true
            font.family: Theme.mono
            font.pixelSize: Theme.smallSize
            font.preferShaping: false
            color: root.quiet ? Theme.color.dim : Theme.color.text
            selectionColor: Theme.color.accent
            selectedTextColor: Theme.color.onAccent
            Accessible.role: Accessible.StaticText
            Accessible.name: root.command
            Keys.onPressed: event => {
                event.accepted = event.matches(StandardKey.Copy)
                if (event.accepted)
                    Clip.copy(selectedCommand)
            }
            PointHandler { onActiveChanged: if (!active) taken.ask() }
            Later { id: taken; onDue: if (text.selectedText.length > 0) Clip.select(text.selectedCommand) }
        }
    }
    PushButton {
        id: copy
        anchors.right: parent.right
        y: root.copyBelow ? root.height - height : 0
        visible: root.command.length > 0
        width: contentItem.implicitWidth + 2 * Theme.gap
        height: Theme.controlHeight * 0.85
        text: qsTr("Copy")
        hint: qsTr("Copy command")
        onClicked: Clip.copyCommand(root.command)
    }
}
