// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The space-time picture, and what wheel, mouse and keys do to it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.SpaceTime
import Raftarium.Theme

SpaceTimeItem {
    id: root

    activeFocusOnTab: true
    Accessible.role: Accessible.Graphic
    Accessible.name: qsTr("Messages over time")
    Accessible.description: summary
    Keys.onPressed: event => {
        if (event.key === Qt.Key_Plus || event.key === Qt.Key_Equal) zoomBy(0.7, width / 2)
        else if (event.key === Qt.Key_Minus) zoomBy(1 / 0.7, width / 2)
        else if (event.key === Qt.Key_Home) fit()
        else if (event.key === Qt.Key_PageUp) panBy(-width / 3)
        else if (event.key === Qt.Key_PageDown) panBy(width / 3)
        else return
        event.accepted = true
    }

    PinchGesture { onZoomed: (factor, x) => root.zoomBy(factor, x) }
    MouseArea {
        id: area
        property real from: 0
        property real fromY: 0
        property bool moved: false
        anchors.fill: parent
        hoverEnabled: true
        cursorShape: root.onRuler(mouseY) ? Qt.SizeHorCursor : moved && pressed ? Qt.ClosedHandCursor : Qt.ArrowCursor
        onPressed: mouse => {
            root.forceActiveFocus()
            from = mouse.x
            fromY = mouse.y
            moved = false
            if (root.onRuler(mouse.y)) root.scrubTo(mouse.x)
        }
        onPositionChanged: mouse => {
            if (!pressed) return
            if (root.onRuler(fromY)) return root.scrubTo(mouse.x)
            if (!moved && Math.abs(mouse.x - from) < 5) return
            moved = true
            root.panBy(from - mouse.x)
            from = mouse.x
        }
        onClicked: mouse => { if (!moved && !root.onRuler(fromY)) root.press(mouse.x, mouse.y) }
        onWheel: wheel => {
            if (wheel.modifiers & Qt.ShiftModifier || Math.abs(wheel.angleDelta.x) > Math.abs(wheel.angleDelta.y))
                root.panBy(-(wheel.angleDelta.x || wheel.angleDelta.y) * 0.8)
            else
                root.zoomBy(Math.pow(0.75, wheel.angleDelta.y / 120), wheel.x)
        }
        Hint {
            place: width => Qt.point(Math.min(area.mouseX + 14, root.width - width), area.mouseY + 18)
            text: area.containsMouse && !area.pressed ? root.textAt(area.mouseX, area.mouseY) : ""
            shown: text.length > 0
        }
    }
}
