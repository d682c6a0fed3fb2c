// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Use this instead of a Rectangle with a radius or a border in anything that the audience window shows. Qt's software
// renderer assembles a Rectangle from corners, edges and fills, and leaves seams between them when they are scaled.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property alias color: plain.color
    property alias radius: plain.radius
    property alias border: plain.border
    readonly property real zoom: (Window.window as ZoomedWindow)?.zoom ?? 1
    readonly property bool painted: zoom !== 1 && GraphicsInfo.api === GraphicsInfo.Software

    Rectangle {
        id: plain
        anchors.fill: parent
        visible: !root.painted
        border.width: 0
    }
    PaintedRectangle {
        anchors.fill: parent
        visible: root.painted
        color: plain.color
        borderColor: plain.border.color
        borderWidth: plain.border.width
        radius: plain.radius
        zoom: root.zoom
    }
}
