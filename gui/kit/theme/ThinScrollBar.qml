// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ThinScrollBar stays visible while there is more to see, and fits into the padding of a card.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme

C.ScrollBar {
    id: root

    property bool highlighted: false
    property bool overlay: false  // the content has no padding for the bar, so the bar appears only while in use

    visible: size < 1
    opacity: !overlay || active ? 1 : 0
    padding: 2 * Theme.u
    minimumSize: 0.08
    background: null
    contentItem: Rectangle {
        implicitWidth: 5 * Theme.u
        implicitHeight: implicitWidth
        radius: implicitWidth / 2
        color: root.pressed || root.highlighted ? Theme.color.accent
             : root.hovered ? Theme.color.dim : Theme.color.strongLine
    }
    Accessible.name: qsTr("Scroll bar")

    Behavior on opacity { NumberAnimation { duration: Theme.reducedMotion ? 0 : 300 } }
}
