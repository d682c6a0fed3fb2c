// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Grey rows in the place of those that are being read, how far that is, and the way out of it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Column {
    id: root

    property int rows: 6
    property real rowHeight: 27 * Theme.u
    property string text   // "12 of 40 keys"; empty: only that it goes on
    property bool canCancel: false
    signal cancelled()

    Repeater {
        model: root.rows
        Item {
            required property int index
            width: root.width
            height: root.rowHeight
            Rectangle {
                anchors.verticalCenter: parent.verticalCenter
                width: parent.width * [0.62, 0.48, 0.71, 0.4][parent.index % 4]
                height: Theme.smallSize * 0.7
                radius: height / 2
                color: Theme.color.track
            }
        }
    }
    Row {
        spacing: Theme.gap
        TextLabel { height: cancel.height; text: root.text.length > 0 ? root.text : qsTr("Loading…"); quiet: true; font.pixelSize: Theme.smallSize }
        PushButton { id: cancel; visible: root.canCancel; text: qsTr("Cancel"); onClicked: root.cancelled() }
    }
}
