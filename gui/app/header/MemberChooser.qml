// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberChooser selects the data directory of a post-mortem that the Keys and WAL workspaces show.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Theme

PushButton {
    id: root

    required property OfflineSource source

    // Folders with the same name are distinguished by their parent folders.
    function titleOf(path: string): string {
        const names = new Set(Array.from(source.paths, other => other.split("/").pop()))
        return path.split("/").slice(names.size === source.paths.length ? -1 : -2).join("/")
    }

    objectName: "memberChooser"
    width: Math.min(implicitWidth, 150 * Theme.u)
    small: true
    text: `${titleOf(source.path)} ▾`
    isData: true
    hint: qsTr("Choose the data directory to show")
    onClicked: menu.popup(root, 0, root.height)

    PopupMenu {
        id: menu

        Repeater {
            model: root.source.paths

            MenuEntry {
                required property string modelData

                text: root.titleOf(modelData)
                isData: true
                ticked: modelData === root.source.path
                onTriggered: root.source.select(modelData)
            }
        }
    }
}
