// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpeedMenu sets the speed of the cluster at the present, and of the playback otherwise.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: menu

    required property Session session
    readonly property TimeControl time: session.time

    component SpeedEntry: MenuEntry {
        required property TimeControl time
        required property real speed
        property bool offered: true

        visible: offered
        enabled: offered
        ticked: !(time.controlsCluster && time.autoSpeed) && Math.abs(time.speed / speed - 1) < 0.01
        onTriggered: time.setSpeed(speed)
    }

    heading: time.controlsCluster ? qsTr("Cluster speed") : qsTr("Playback speed")

    MenuEntry {
        visible: menu.time.controlsCluster && menu.time.autoAvailable
        enabled: menu.time.controlsCluster && menu.time.autoAvailable
        text: qsTr("Auto")
        hint: qsTr("Slow down after each of your actions, and during the election that it causes")
        ticked: menu.time.autoSpeed
        onTriggered: menu.time.useAutoSpeed()
    }
    SpeedEntry { time: menu.time; speed: 4; text: qsTr("4 times faster"); offered: menu.time.controlsCluster }
    SpeedEntry { time: menu.time; speed: 2; text: qsTr("2 times faster"); offered: menu.time.controlsCluster }
    SpeedEntry { time: menu.time; speed: 1; text: qsTr("Real time") }
    SpeedEntry { time: menu.time; speed: 0.25; text: qsTr("4 times slower") }
    SpeedEntry { time: menu.time; speed: 0.1; text: qsTr("10 times slower") }
    SpeedEntry { time: menu.time; speed: 0.01; text: qsTr("100 times slower") }
    SpeedEntry { time: menu.time; speed: 0.001; text: qsTr("1000 times slower"); offered: !menu.time.controlsCluster }
    MenuLine {}
    MenuEntry { text: qsTr("Previous event"); onTriggered: menu.session.player.step(-1, false) }
    MenuEntry { text: qsTr("Next event"); onTriggered: menu.time.step(false) }
}
