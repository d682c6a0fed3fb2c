// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button shows or hides the data of a Kubernetes Secret. It appears only for a Secret.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

PushButton {
    required property ValueLines lines

    visible: lines.secret
    small: true
    text: lines.revealed ? qsTr("Hide") : qsTr("Reveal")
    onClicked: lines.revealed = !lines.revealed
}
