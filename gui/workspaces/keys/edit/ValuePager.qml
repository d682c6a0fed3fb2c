// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item pages through a value that is too long for the editor to show at once.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property ValueText value
    readonly property bool hasPrevious: value.pageStart > 0
    readonly property bool hasNext: value.pageEnd < value.length

    implicitHeight: Theme.controlHeight

    TextLabel {
        width: parent.width - buttons.width - Theme.gap
        height: parent.height
        text: qsTr("Showing characters %L1 to %L2 of %L3. Searching and saving apply to the whole value.")
            .arg(root.value.pageStart + 1).arg(root.value.pageEnd).arg(root.value.length)
        wrapMode: Text.Wrap
        maximumLineCount: 2
        font.pixelSize: Theme.smallSize
    }
    Row {
        id: buttons
        anchors.right: parent.right
        spacing: Theme.gapSmall
        IconButton {
            text: "«"
            hint: qsTr("First page")
            enabled: root.hasPrevious
            onClicked: root.value.showPageFrom(0)
        }
        IconButton {
            text: "‹"
            hint: qsTr("Previous page")
            enabled: root.hasPrevious
            onClicked: root.value.showPageUpTo(root.value.pageStart)
        }
        IconButton {
            text: "›"
            hint: qsTr("Next page")
            enabled: root.hasNext
            onClicked: root.value.showPageFrom(root.value.pageEnd)
        }
        IconButton {
            text: "»"
            hint: qsTr("Last page")
            enabled: root.hasNext
            onClicked: root.value.showPageUpTo(root.value.length)
        }
    }
}
