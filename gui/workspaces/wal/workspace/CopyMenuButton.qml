// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyMenuButton offers the selected record or field for the clipboard in several forms.
import QtQuick
import Raftarium.Theme
import Raftarium.Wal

WalButton {
    id: root

    required property RecordTree tree

    rightPadding: 14 * Theme.u
    enabled: tree.number >= 0
    text: qsTr("Copy as")
    onClicked: menu.open()

    Chevron {
        x: root.width - width - Theme.gap
        y: (root.height - height) / 2
    }
    PopupMenu {
        id: menu
        x: root.width - width
        y: root.height + Theme.gapSmall
        onAboutToShow: yaml.enabled = root.tree.text(RecordTree.ValueYaml).length > 0

        MenuEntry {
            text: qsTr("Field value")
            enabled: root.tree.selected >= 0
            onChosen: Clip.copy(root.tree.text(RecordTree.FieldValue))
        }
        MenuEntry {
            text: qsTr("Field bytes in hex")
            enabled: root.tree.selected >= 0
            onChosen: Clip.copy(root.tree.text(RecordTree.FieldHex))
        }
        MenuEntry {
            id: yaml
            text: qsTr("Decoded value as YAML")
            onChosen: Clip.copy(root.tree.text(RecordTree.ValueYaml))
        }
        MenuLine {}
        MenuEntry {
            text: qsTr("Record summary")
            onChosen: Clip.copy(root.tree.text(RecordTree.Summary))
        }
        MenuEntry {
            text: qsTr("Record fields as text")
            onChosen: Clip.copy(root.tree.text(RecordTree.RecordFields))
        }
        MenuEntry {
            text: qsTr("Record bytes in hex")
            onChosen: Clip.copy(root.tree.text(RecordTree.RecordHex))
        }
    }
}
