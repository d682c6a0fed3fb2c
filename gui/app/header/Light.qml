// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A disc with a tick, a cross, a question mark or a dash (not checked): told apart without its colour.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Rectangle {
    id: root

    required property int state
    readonly property bool decided: state === Invariants.Kept || state === Invariants.Broken

    width: Theme.bodySize + 6 * Theme.u
    height: width
    radius: width / 2
    color: state === Invariants.Kept ? Theme.color.accent : state === Invariants.Broken ? Theme.color.danger : "transparent"
    border.width: decided ? 0 : Math.max(1, 1.5 * Theme.u)
    border.color: state === Invariants.NotChecked ? Theme.color.strongLine : Theme.color.dim

    TextLabel {
        anchors.centerIn: parent
        text: root.state === Invariants.Kept ? "✓" : root.state === Invariants.Broken ? "✕"
            : root.state === Invariants.NotChecked ? "–" : "?"
        isData: true
        color: root.decided ? Theme.color.onAccent : Theme.color.dim
        font.pixelSize: Theme.bodySize
        font.weight: Font.Bold
    }
}
