// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Opens and closes the chain of causes of something.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.Button {
    id: control
    focusPolicy: Qt.TabFocus

    property bool opened: false

    text: opened ? qsTr("Why ▴") : qsTr("Why?")
    implicitWidth: contentItem.implicitWidth + 2 * Theme.gap
    implicitHeight: contentItem.implicitHeight + 2
    hoverEnabled: true
    Accessible.name: opened ? qsTr("Hide the causes") : qsTr("Why?")

    background: Rectangle {
        radius: height / 2
        color: control.hovered ? Theme.color.hover : Theme.color.panel
        border.width: control.visualFocus ? 2 : 1
        border.color: Theme.color.accent
    }
    contentItem: TextLabel {
        text: control.text
        color: Theme.color.accent
        horizontalAlignment: Text.AlignHCenter
        font.pixelSize: Theme.bodySize
    }
}
