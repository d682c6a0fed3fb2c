// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FactSources lists where the facts about the selected node come from, and says which facts are hidden.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property NodeView view

    objectName: "factSources"
    spacing: Theme.gapSmall

    SectionTitle { text: qsTr("Where these facts come from") }
    Repeater {
        model: root.view.sources

        Row {
            id: line

            required property factSource row

            Accessible.role: Accessible.StaticText
            Accessible.name: qsTr("%1: %2").arg(row.source).arg(row.facts)

            TextLabel {
                id: label

                width: 8.2 * Theme.smallSize
                text: line.row.source
                font.pixelSize: Theme.smallSize
                font.weight: Font.Medium
            }
            Footnote {
                width: root.width - label.width
                text: line.row.facts
            }
        }
    }
    Footnote { text: root.view.hiddenFacts }
}
