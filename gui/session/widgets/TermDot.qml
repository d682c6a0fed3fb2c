// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A term in its colour and as a number; nothing for term 0.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property real term

    visible: term > 0
    Rectangle {
        id: dot
        anchors.verticalCenter: parent.verticalCenter
        width: 0.66 * Theme.bodySize
        height: width
        radius: width / 2
        color: Theme.termFill(root.term)
        border.width: 1
        border.color: Theme.termEdge(root.term)
    }
    TextLabel {
        anchors { left: dot.right; leftMargin: Theme.gapSmall; right: parent.right; verticalCenter: parent.verticalCenter }
        text: root.term
        isData: true
        fixed: true
    }
}
