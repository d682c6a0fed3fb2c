// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button selects one kind of item in the Open dialog.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property string text
    property bool chosen: false
    signal taken()
    signal stepped(int by)  // 1 for the next kind, -1 for the previous kind

    function take() {
        taken()
        forceActiveFocus(Qt.TabFocusReason)
    }

    height: Theme.controlHeight * 1.1
    radius: Theme.radiusSmall
    color: chosen ? Theme.color.selection : hover.hovered ? Theme.color.hover : "transparent"
    border.width: activeFocus ? 2 : 0
    border.color: Theme.color.accent
    activeFocusOnTab: chosen || activeFocus  // one stop for all kinds
    Keys.onDownPressed: stepped(1)
    Keys.onUpPressed: stepped(-1)
    Accessible.role: Accessible.RadioButton
    Accessible.name: text
    Accessible.checked: chosen
    Accessible.onPressAction: take()

    HoverHandler { id: hover }
    TapHandler { onTapped: root.take() }
    TextLabel {
        anchors { left: parent.left; leftMargin: Theme.gap; right: parent.right; verticalCenter: parent.verticalCenter }
        text: root.text
        font.weight: root.chosen ? Font.DemiBold : Font.Normal
    }
}
