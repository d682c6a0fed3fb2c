// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ThumbnailPlate shows an item's thumbnail on a small piece of the stage.
import QtQuick
import Raftarium.Browser
import Raftarium.Theme

Rectangle {
    id: root

    property string key

    implicitHeight: Math.round(width * 0.54)
    radius: Theme.radiusSmall
    color: Theme.color.stage
    border.color: Theme.color.line

    CourseThumbnail {
        anchors.fill: parent
        anchors.margins: Theme.gapSmall
        key: root.key
    }
}
