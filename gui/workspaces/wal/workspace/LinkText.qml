// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LinkText is a short text that leads somewhere when it is clicked. If it is checked, the user is already there.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.AbstractButton {
    id: root

    property bool isData: false
    property string hint

    implicitWidth: Math.ceil(label.implicitWidth)
    implicitHeight: Math.ceil(label.implicitHeight)
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.role: Accessible.Link
    Accessible.name: text
    Accessible.description: hint
    Keys.onReturnPressed: clicked()

    background: Rectangle {
        radius: Theme.radiusSmall
        color: root.hovered ? Theme.color.hover : "transparent"
        border.width: root.visualFocus ? 1 : 0
        border.color: Theme.color.text
    }
    contentItem: SmallText {
        id: label
        text: root.text
        isData: root.isData
        fixed: root.isData
        elide: Text.ElideMiddle
        color: root.checked ? Theme.color.text : Theme.color.accent
        font.underline: !root.checked
        font.weight: root.checked ? Font.Bold : Font.Normal
    }

    HoverHandler { cursorShape: Qt.PointingHandCursor }
    Hint {
        text: root.hint
        shown: root.hovered && root.hint.length > 0
    }
}
