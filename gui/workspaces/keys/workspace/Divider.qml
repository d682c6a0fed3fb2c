// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This line separates two rows of a ColumnLayout.
import QtQuick
import QtQuick.Layouts
import Raftarium.Theme

Rectangle {
    Layout.fillWidth: true
    implicitHeight: 1
    color: Theme.color.line
}
