// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValueNotice lies over the lines of a value and explains why there are none.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property ValueLines lines
    readonly property bool failed: lines.error.length > 0

    ErrorBox {
        x: Theme.gap
        y: Theme.gap
        width: root.width - 2 * x
        visible: root.failed
        text: qsTr("The value could not be read.")
        server: root.lines.error
        onAgain: root.lines.readAgain()
    }
    TextLabel {
        anchors.centerIn: parent
        visible: !root.failed && !root.lines.loading && root.lines.b > 0 && root.lines.bytes === 0 && root.lines.a === 0
        text: qsTr("The value is empty.")
        quiet: true
    }
    EmptyState {
        anchors.centerIn: parent
        visible: root.lines.concealed
        title: qsTr("This Secret is hidden")
        text: qsTr("This format would show the Secret’s data. Click Reveal to see it.")
    }
}
