// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NumberCell shows a count or a size in a row of the key tree.
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

TableCell {
    height: parent?.height ?? 0
    isData: true
    fixed: true
    fontSizeMode: Text.HorizontalFit
    minimumPixelSize: 9
    font.pixelSize: Theme.smallSize
}
