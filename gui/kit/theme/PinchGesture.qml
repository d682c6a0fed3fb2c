// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PinchGesture reports a pinch on a touch screen or a touchpad.
import QtQuick

PinchHandler {
    readonly property real spread: active ? activeScale : 1
    property real counted: 1
    signal zoomed(factor: real, x: real)  // the visible span is multiplied by `factor`, around `x`

    target: null
    onSpreadChanged: {
        if (active && spread > 0)
            zoomed(counted / spread, centroid.position.x)
        counted = spread || counted
    }
}
