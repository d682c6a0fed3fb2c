// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The first line of a panel or of a part of it: what it is, a quiet word to it, and at the right what can be done.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property string title
    property bool isData: false  // the title, see TextLabel
    property string note
    property bool noteIsData: false
    property bool minor: false  // of a part of the panel
    default property alias acts: row.data

    implicitHeight: Math.max(row.visible ? row.height : 0, name.implicitHeight)

    TextLabel {
        id: name
        anchors.verticalCenter: parent.verticalCenter
        width: Math.min(implicitWidth, parent.width - (row.width > 0 ? row.width + Theme.gap : 0))
        text: root.title
        isData: root.isData
        font.pixelSize: root.minor ? Theme.bodySize : Theme.titleSize
        font.weight: Font.DemiBold
        Accessible.role: Accessible.Heading
        Accessible.name: text
    }
    TextLabel {
        anchors { left: name.right; leftMargin: Theme.gap; right: row.left; rightMargin: Theme.gap; baseline: name.baseline }
        text: root.note
        isData: root.noteIsData
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    Row {
        id: row
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        spacing: Theme.gap
    }
}
