// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExerciseMenu lists the built-in exercises or puzzles, followed by the entries that its user adds.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: root

    property Rows exercises: null
    property bool listsPuzzles: false
    property var ticked: []  // exercise names
    signal exerciseChosen(string name)

    Instantiator {
        model: root.exercises
        delegate: MenuEntry {
            id: entry

            required property exerciseChoice row

            offered: root.listsPuzzles === row.isPuzzle
            implicitWidth: !offered ? 0 : titleMetrics.width + 5 * Theme.gap  // leaves room for the check mark
            text: row.title
            isData: true
            ticked: root.ticked.includes(row.name)
            onTriggered: root.exerciseChosen(row.name)

            TextMetrics {
                id: titleMetrics
                font.family: Theme.sans
                font.pixelSize: Theme.bodySize
                text: entry.text
            }
        }
        onObjectAdded: (index, object) => root.insertItem(index, object as MenuEntry)
        onObjectRemoved: (index, object) => root.removeItem(object as MenuEntry)
    }
    MenuLine { visible: !root.listsPuzzles }
}
