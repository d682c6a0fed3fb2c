// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyableCommand shows a shell command briefly, and in full while it has the focus. It always copies the full command.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

Rectangle {
    id: root

    required property string command
    required property string brief

    function copy() {
        Clip.copy(command)
        icon.confirm()
    }

    objectName: "command"
    implicitHeight: label.height + 2 * label.y
    radius: Theme.radiusSmall
    color: Theme.color.sunken
    border.width: activeFocus ? 2 : 1
    border.color: activeFocus ? Theme.color.accent : Theme.color.line
    activeFocusOnTab: true
    Accessible.role: Accessible.StaticText
    Accessible.name: qsTr("Command: %1").arg(command)
    Keys.onShortcutOverride: event => event.accepted = event.matches(StandardKey.Copy)
    Keys.onPressed: event => {
        event.accepted = event.matches(StandardKey.Copy)
        if (event.accepted)
            copy()
    }

    MouseArea {
        anchors.fill: parent
        onClicked: root.forceActiveFocus()
    }
    CommandLabel {
        id: label
        x: Theme.gap
        y: 5 * Theme.u
        width: button.x - x
        command: root.activeFocus ? root.command : root.brief
        font.pixelSize: Theme.smallSize - 1
        Accessible.ignored: true
    }
    IconButton {
        id: button
        x: root.width - width - y
        y: 2 * Theme.u
        size: Math.round(1.7 * Theme.smallSize)
        focusPolicy: Qt.NoFocus
        hint: root.brief === root.command ? qsTr("Copy command") : qsTr("Copy the full command")
        onClicked: root.copy()

        CopyIcon {
            id: icon
            anchors.centerIn: parent
        }
    }
}
