// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyButton shows the icon for copying, and a check mark after a click.

import QtQuick
import Raftarium.Theme

IconButton {
    size: Math.round(1.7 * Theme.smallSize)
    onClicked: icon.confirm()

    CopyIcon {
        id: icon
        anchors.centerIn: parent
    }
}
