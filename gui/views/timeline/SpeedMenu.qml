// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Speeds and steps, where the timeline has no room for their buttons.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: menu

    required property Session session
    readonly property Player player: session.player

    heading: qsTr("Playback speed")
    MenuEntry { text: qsTr("Real time"); keys: "1×"; onTriggered: menu.player.setSpeed(1) }
    MenuEntry { text: qsTr("10 times slower"); keys: "1/10×"; onTriggered: menu.player.setSpeed(0.1) }
    MenuEntry { text: qsTr("100 times slower"); keys: "1/100×"; onTriggered: menu.player.setSpeed(0.01) }
    MenuEntry { text: qsTr("1000 times slower"); keys: "1/1000×"; onTriggered: menu.player.setSpeed(0.001) }
    MenuLine {}
    MenuEntry { text: qsTr("Previous event"); keys: "←"; onTriggered: menu.player.step(-1, false) }
    MenuEntry { text: qsTr("Next event"); keys: "→"; onTriggered: menu.player.step(1, false) }
}
