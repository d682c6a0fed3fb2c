// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SmallText is a label in the size of tables and notes.
import QtQuick
import Raftarium.Theme

TextLabel {
    font.pixelSize: Theme.smallSize
}
