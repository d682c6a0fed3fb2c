// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the chosen record's CRC continues the one before, and the next continues it.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property RecordBytes bytes
    readonly property walCrcs crc: bytes.crc

    spacing: 2 * Theme.u

    component Link: Row {
        id: link
        property string number
        property string value
        property string note
        property bool own: false
        property bool whole: true
        visible: link.value.length > 0
        spacing: Theme.gap
        TextLabel { text: link.number; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
        TextLabel {
            text: link.value
            isData: true
            fixed: true
            color: !link.own ? Theme.color.text : link.whole ? Theme.color.accent : Theme.color.danger
            font.pixelSize: Theme.smallSize
            font.weight: link.own ? Font.DemiBold : Font.Normal
        }
        TextLabel {
            width: link.width - x
            text: link.note
            color: link.whole ? Theme.color.dim : Theme.color.danger
            font.pixelSize: Theme.smallSize
        }
    }
    TextLabel {
        width: parent.width
        text: root.crc.valid ? qsTr("CRC chain valid") : qsTr("CRC chain breaks here")
        color: root.crc.valid ? Theme.color.text : Theme.color.danger
        font.weight: Font.DemiBold
    }
    Link { width: parent.width; number: root.bytes.number - 1; value: root.crc.before }
    Link {
        width: parent.width
        whole: root.crc.valid
        number: root.bytes.number
        value: root.crc.own
        own: true
        // A crc record has no data: it repeats the value of the record before.
        note: root.crc.seed ? (root.crc.before ? qsTr("continued from the previous segment") : qsTr("start of the chain"))
            : root.crc.valid ? qsTr("= crc(%1, data)").arg(root.crc.before || "0") : qsTr("computed from data: %1").arg(root.crc.computed)
    }
    Link { width: parent.width; number: root.bytes.number + 1; value: root.crc.after }
}
