// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DamageSection lets the user damage the selected byte in a copy of the WAL, and shows how a node reacts.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property RecordBytes bytes
    required property int selectedByte
    required property real maximumHeight

    signal closeRequested()

    spacing: Theme.gapSmall

    Rectangle {
        width: root.width
        height: 1
        color: Theme.color.line
    }
    SmallText {
        width: root.width
        height: close.height
        text: qsTr("Damage a copy")
        font.weight: Font.DemiBold

        IconButton {
            id: close
            x: root.width - width
            size: 24 * Theme.u
            text: "×"
            hint: qsTr("Close")
            onClicked: root.closeRequested()
        }
    }
    ScrollPane {
        width: root.width
        height: Math.min(contentHeight, root.maximumHeight)
        contentHeight: Math.ceil(box.height) + 1

        DamageBox {
            id: box
            width: root.width
            bytes: root.bytes
            held: root.selectedByte
        }
    }
}
