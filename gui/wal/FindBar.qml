// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This bar finds a record by entry index or by text. Return finds the next match, and Shift+Return finds the previous
// match.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    required property WalModel log
    signal found(real record)

    function forceFind() { field.forceActiveFocus(Qt.ShortcutFocusReason) }

    implicitHeight: Theme.controlHeight

    RecordSearch { id: search; log: root.log; onFound: record => root.found(record) }
    Field {
        id: field
        width: Math.min(300 * Theme.u, parent.width * 0.55)
        placeholderText: qsTr("Index or text")
        onAccepted: search.find(text)
        Keys.onPressed: event => {
            event.accepted = (event.key === Qt.Key_Return || event.key === Qt.Key_Enter) && (event.modifiers & Qt.ShiftModifier)
            if (event.accepted)
                search.find(text, true)
        }
        Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape && search.searching
        Keys.onEscapePressed: search.cancel()
    }
    Row {
        id: ways
        anchors { left: field.right; leftMargin: Theme.gapSmall }
        spacing: Theme.gapSmall
        IconButton { text: "↑"; hint: qsTr("Previous match"); enabled: field.text.length > 0; onClicked: search.find(field.text, true) }
        IconButton { text: "↓"; hint: qsTr("Next match"); enabled: field.text.length > 0; onClicked: search.find(field.text) }
        PushButton { visible: search.searching; text: qsTr("Cancel"); onClicked: search.cancel() }
    }
    TextLabel {
        anchors { left: ways.right; leftMargin: Theme.gap; right: parent.right; verticalCenter: parent.verticalCenter }
        text: search.searching ? qsTr("%1% searched").arg(Math.floor(100 * search.share)) : search.note
        quiet: search.searching
        color: search.searching ? Theme.color.dim : Theme.color.warning
        font.pixelSize: Theme.smallSize
        wrapMode: Text.Wrap
        maximumLineCount: 2
        Accessible.role: Accessible.StaticText
        Accessible.name: text
    }
}
