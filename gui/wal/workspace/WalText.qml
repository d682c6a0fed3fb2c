// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalText is a line of text at the size that the WAL workspace uses.
import QtQuick
import Raftarium.Theme

TextLabel {
    font.pixelSize: Theme.smallSize
}
