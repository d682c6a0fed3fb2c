// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FieldMenu filters the list of records by the selected field.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

PopupMenu {
    id: root

    required property RecordList list
    property string condition
    readonly property string shortCondition: condition.length > 44 ? condition.slice(0, 43) + "…" : condition

    function openFor(fieldCondition: string, at: point) {
        condition = fieldCondition
        openAt(at)
    }

    MenuEntry {
        text: root.condition ? qsTr("Filter by %1").arg(root.shortCondition) : qsTr("Filter by this field")
        why: root.condition ? "" : qsTr("No filter condition fits this field.")
        onChosen: root.list.filter = root.condition
    }
    MenuEntry {
        offered: root.condition.length > 0 && root.list.filtered
        text: qsTr("Add to the current filter")
        onChosen: root.list.narrow(root.condition)
    }
    MenuEntry {
        offered: root.condition.length > 0
        text: qsTr("Hide such records")
        onChosen: root.list.narrow("-" + root.condition)
    }
}
