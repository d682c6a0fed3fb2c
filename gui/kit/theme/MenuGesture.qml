// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MenuGesture requests its parent's context menu on a right click or a long press. Place it above any MouseArea.
import QtQuick

Item {
    id: root

    signal requested(at: point)  // in the window

    anchors.fill: parent

    MouseArea {
        anchors.fill: parent
        acceptedButtons: Qt.RightButton
        onClicked: mouse => root.requested(mapToItem(null, mouse.x, mouse.y))
    }
    TapHandler {
        acceptedDevices: PointerDevice.TouchScreen | PointerDevice.Stylus
        onLongPressed: root.requested(point.scenePosition)
    }
}
