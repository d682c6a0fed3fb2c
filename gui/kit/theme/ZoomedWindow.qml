// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A window that scales its content as a whole says so here, for SmoothRectangle and ShapeItem.
import QtQuick

Window {
    property real zoom: 1
}
