// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The chosen log entry in full, how far it has come, and why no further.
import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Rectangle {
    id: root

    required property Session session
    required property EntryView entry

    implicitHeight: words.height + 2 * Theme.gap
    radius: Theme.radiusSmall
    color: Theme.color.sunken
    clip: true

    Column {
        id: words
        x: Theme.gap
        y: Theme.gap
        width: parent.width - 2 * x
        spacing: Theme.gapSmall

        PanelHead {
            width: parent.width
            minor: true
            title: qsTr("Entry %1, term %2").arg(String(root.entry.index)).arg(root.entry.term)
            note: root.entry.text.length === 0 ? "" : qsTr("%1 bytes").arg(String(root.entry.bytes))
            PushButton {
                text: qsTr("Why?")
                hint: qsTr("Show what caused this entry in the event feed")
                onClicked: root.session.why.askEntry(root.entry.index, root.entry.term)
            }
        }
        TextLabel { width: parent.width; visible: text.length > 0; text: root.entry.text; isData: true; fixed: true; wrapMode: Text.Wrap; maximumLineCount: 4 }
        TextLabel { width: parent.width; text: root.entry.progress; wrapMode: Text.Wrap; color: root.entry.committed ? Theme.color.text : Theme.color.warning }
        TextLabel { width: parent.width; visible: text.length > 0; text: root.entry.why; wrapMode: Text.Wrap }
        TextLabel {
            width: parent.width
            // Where its record stands in the write-ahead log, or why it has none.
            text: root.session.links.chips[2]?.hint ?? ""
            quiet: true
            wrapMode: Text.Wrap
            font.pixelSize: Theme.smallSize
        }
    }
}
