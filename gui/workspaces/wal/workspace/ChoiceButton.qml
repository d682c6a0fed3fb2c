// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChoiceButton shows one of several names with a note, and opens a menu of all of them.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme
import Raftarium.Wal

T.Button {
    id: root

    required property var names
    required property int current
    property var notes: []
    readonly property bool isData: true

    signal chosen(int index)

    text: names[current] ?? ""
    focusPolicy: Qt.TabFocus
    onClicked: menu.open()
    background: Rectangle {
        radius: Theme.radiusSmall
        color: Theme.color.hover
        border.width: root.visualFocus ? 2 : 1
        border.color: root.visualFocus ? Theme.color.accent : Theme.color.strongLine
    }

    SmallText {
        id: name
        x: 10 * Theme.u
        width: Math.min(implicitWidth, arrow.x - x)
        height: root.height
        text: root.text
        isData: true
        font.weight: Font.DemiBold
    }
    SmallText {
        x: name.x + name.width + Theme.gap
        width: arrow.x - x + (arrow.visible ? -Theme.gapSmall : 10 * Theme.u)
        height: root.height
        text: root.notes[root.current] ?? ""
        quiet: true
        horizontalAlignment: Text.AlignRight
    }
    Chevron {
        id: arrow
        x: root.width - width - 6 * Theme.u
        y: (root.height - height) / 2
        visible: root.names.length > 1
    }
    PopupMenu {
        id: menu
        y: root.height

        Repeater {
            model: menu.visible ? root.names.length : 0

            MenuEntry {
                required property int index
                text: root.notes.length > 0 ? `${root.names[index]} · ${root.notes[index]}` : root.names[index]
                isData: true
                ticked: index === root.current
                onChosen: root.chosen(index)
            }
        }
    }
}
