// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyBox shows a command on a sunken background, with a Copy button.
import QtQuick
import Raftarium.Theme

Rectangle {
    property alias command: box.command
    property alias copyBelow: box.copyBelow

    width: parent ? parent.width : 0
    implicitHeight: box.implicitHeight + 2 * Theme.gap
    radius: Theme.radiusSmall
    color: Theme.color.sunken

    CommandBox {
        id: box
        anchors.fill: parent
        anchors.margins: Theme.gap
    }
}
