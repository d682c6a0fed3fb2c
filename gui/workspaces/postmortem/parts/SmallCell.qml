// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SmallCell is a table cell that shows data.
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

TableCell {
    isData: true
    font.pixelSize: Theme.smallSize
    Accessible.ignored: true
}
