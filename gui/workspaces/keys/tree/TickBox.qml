// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TickBox is the check box of a row in the key tree.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property bool ticked: false
    property bool covered: false  // ticked with the branch above it
    property bool partly: false   // of what is in it some is ticked, and some is not
    property string name          // what it is for, for screen readers
    readonly property bool isData: true  // the name is a key, see TextLabel
    signal clicked()

    implicitWidth: 16 * Theme.u
    implicitHeight: implicitWidth
    radius: 4 * Theme.u
    color: ticked ? Theme.color.accent : covered ? Qt.alpha(Theme.color.accent, 0.35) : "transparent"
    border.width: ticked ? 0 : 1.5
    border.color: area.containsMouse ? Theme.color.accent : Theme.color.dim
    Accessible.role: Accessible.CheckBox
    Accessible.name: name
    Accessible.checked: ticked || covered
    Accessible.checkStateMixed: partly
    Accessible.onPressAction: clicked()

    TextLabel {
        anchors.centerIn: parent
        visible: root.ticked || root.covered || root.partly
        text: root.partly ? "–" : "✓"
        isData: true
        color: root.ticked ? Theme.color.onAccent : Theme.color.text
        font.pixelSize: root.height * 0.8
        font.weight: Font.Bold
    }
    MouseArea {
        id: area
        anchors.fill: parent
        anchors.margins: -5 * Theme.u
        hoverEnabled: true
        onClicked: root.clicked()
    }
}
