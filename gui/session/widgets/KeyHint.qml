// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyHint shows a keyboard shortcut as a key cap, optionally followed by what the shortcut does.
import QtQuick
import Raftarium.Theme

Row {
    id: root

    property string keys
    property string text

    spacing: Theme.gapSmall + 2
    Accessible.role: Accessible.StaticText
    Accessible.name: text.length > 0 ? `${keys} ${text}` : keys

    Rectangle {
        anchors.verticalCenter: parent.verticalCenter
        width: Math.ceil(cap.implicitWidth) + 10 * Theme.u
        height: 20 * Theme.u
        radius: 4 * Theme.u
        color: "transparent"
        border.width: 1
        border.color: Theme.color.strongLine

        TextLabel {
            id: cap
            anchors.centerIn: parent
            text: root.keys
            isData: true
            quiet: true
            font.pixelSize: Theme.smallSize
            Accessible.ignored: true
        }
    }
    TextLabel {
        anchors.verticalCenter: parent.verticalCenter
        visible: text.length > 0
        text: root.text
        quiet: true
        font.pixelSize: Theme.smallSize
        Accessible.ignored: true
    }
}
