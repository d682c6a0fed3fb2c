// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScrollGesture turns a wheel, a touchpad and a finger on its parent into whole steps, for views that are no Flickable.
import QtQuick

Item {
    id: root

    property bool vertical: false
    required property real stepSize  // of a row or a column
    property real stepsPerNotch: 3
    property bool insidePage: false  // the page around it takes vertical scrolling, unless Shift is held
    property real rest: 0  // the part of a step that has been scrolled
    signal scrolled(steps: int)  // toward the end

    function advance(steps: real) {
        const whole = Math.trunc(rest + steps)
        rest += steps - whole
        if (whole !== 0)
            scrolled(whole)
    }
    function takeWheel(wheel: var) {
        // Some systems also report pixels for the notches of a wheel.
        const inPixels = (wheel.pixelDelta.x !== 0 || wheel.pixelDelta.y !== 0)
                         && Math.abs(wheel.angleDelta.x + wheel.angleDelta.y) !== 120
        const delta = inPixels ? wheel.pixelDelta : wheel.angleDelta
        const sideways = !vertical && Math.abs(delta.x) > Math.abs(delta.y)
        wheel.accepted = !insidePage || sideways || (wheel.modifiers & Qt.ShiftModifier) !== 0
        if (wheel.accepted)
            advance(-(sideways ? delta.x : delta.y) / (inPixels ? stepSize : 120 / stepsPerNotch))
    }

    anchors.fill: parent
    z: -1

    MouseArea {
        anchors.fill: parent
        acceptedButtons: Qt.NoButton
        onWheel: wheel => root.takeWheel(wheel)
    }
    DragHandler {
        readonly property real moved: !active ? 0 : root.vertical ? centroid.position.y - centroid.pressPosition.y
                                                                  : centroid.position.x - centroid.pressPosition.x
        property real counted: 0

        target: null
        enabled: root.enabled
        acceptedDevices: PointerDevice.TouchScreen
        xAxis.enabled: !root.vertical
        yAxis.enabled: root.vertical
        onMovedChanged: {
            if (active)
                root.advance((counted - moved) / root.stepSize)
            counted = moved
        }
    }
}
