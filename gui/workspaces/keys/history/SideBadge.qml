// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This badge marks version A or B of a comparison. It is hidden if `side` is empty.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property string side

    visible: side.length > 0
    implicitWidth: Math.round(Theme.smallSize * 1.45)
    implicitHeight: implicitWidth
    radius: width / 2
    color: side === "B" ? Theme.color.knob : Theme.color.panel
    border.color: Theme.color.knob

    TextLabel {
        anchors.centerIn: parent
        text: root.side
        isData: true
        color: root.side === "B" ? Theme.color.window : Theme.color.text
        font.pixelSize: Theme.smallSize - 2
        font.weight: Font.Bold
    }
}
