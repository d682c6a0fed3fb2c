// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AppearanceKeys has the shortcuts for the theme and the zoom. A modal popup that wants them needs its own.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property bool typing: false

    Shortcut { enabled: root.enabled && !root.typing; sequence: "T"; onActivated: Theme.toggle() }
    Shortcut { enabled: root.enabled; sequences: ["Ctrl++", "Ctrl+="]; onActivated: Theme.scale = Theme.u * 1.1 }
    Shortcut { enabled: root.enabled; sequence: "Ctrl+-"; onActivated: Theme.scale = Theme.u / 1.1 }
    Shortcut { enabled: root.enabled; sequence: "Ctrl+0"; onActivated: Theme.scale = 1 }
}
