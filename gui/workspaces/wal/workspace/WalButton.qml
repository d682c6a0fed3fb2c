// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalButton is a push button at the size that the WAL workspace uses.
import QtQuick
import Raftarium.Theme

PushButton {
    implicitWidth: Math.ceil(implicitContentWidth) + 24 * Theme.u + rightPadding
    implicitHeight: 30 * Theme.u
    small: true
}
