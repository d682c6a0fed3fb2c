// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpokenAreas lets a screen reader find the parts of a drawing. Each row of its model has a rectangle and a text.
import QtQuick

Repeater {
    Item {
        required property rect box
        required property string spoken

        x: box.x
        y: box.y
        width: box.width
        height: box.height
        Accessible.role: Accessible.Graphic
        Accessible.name: spoken
    }
}
