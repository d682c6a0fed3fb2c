// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WorkspaceLoader creates a workspace when it is first shown and then keeps it, so that its state survives a switch.
import QtQuick

Loader {
    property bool shown: false

    anchors.fill: parent
    active: false
    visible: shown
    onShownChanged: active = active || shown
    Component.onCompleted: active = shown
}
