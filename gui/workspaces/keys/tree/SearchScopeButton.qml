// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button selects the scope of the Keys tab's search.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

PushButton {
    id: root

    property int where: KeyTree.Beginning
    readonly property list<string> names: [qsTr("Starts with"), qsTr("Contains"), qsTr("In values"),
                                           qsTr("Deleted keys")]

    width: Math.max(...Array.from(names).map(name => metrics.advanceWidth(name))) + 2 * Theme.gapLarge + Theme.bodySize
    text: names[where] + " ▾"
    hint: menu.opened ? "" : qsTr("Search scope")
    onClicked: menu.popup(root, 0, root.height)

    FontMetrics { id: metrics; font.family: Theme.sans; font.pixelSize: Theme.bodySize }
    PopupMenu {
        id: menu
        MenuEntry {
            text: root.names[0]
            ticked: root.where === KeyTree.Beginning
            onTriggered: root.where = KeyTree.Beginning
        }
        MenuEntry {
            text: root.names[1]
            ticked: root.where === KeyTree.Anywhere
            onTriggered: root.where = KeyTree.Anywhere
        }
        MenuEntry {
            text: root.names[2]
            ticked: root.where === KeyTree.Values
            onTriggered: root.where = KeyTree.Values
        }
        MenuEntry {
            text: root.names[3]
            ticked: root.where === KeyTree.Deleted
            onTriggered: root.where = KeyTree.Deleted
        }
    }
}
