// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// On which side the playhead is, while it is out of view. A click shows it.
import QtQuick
import Raftarium.Timeline
import Raftarium.Models
import Raftarium.Theme

Rectangle {
    id: sign

    required property TimelineItem tape
    required property Session session
    readonly property bool before: tape.playheadSide < 0

    visible: tape.playheadSide !== 0
    x: before ? 0 : tape.width - width
    y: tape.notesTop
    width: label.implicitWidth + 2 * Theme.gap
    height: label.implicitHeight + Theme.gapSmall
    radius: Theme.radiusSmall
    color: area.containsMouse ? Theme.color.hover : Theme.color.panel
    border.color: area.containsMouse || activeFocus ? Theme.color.accent : Theme.color.strongLine
    activeFocusOnTab: true
    Accessible.role: Accessible.Button
    Accessible.name: qsTr("Show the playhead")
    Keys.onSpacePressed: tape.showPlayhead()

    TextLabel {
        id: label
        anchors.centerIn: parent
        text: sign.before ? "◂ " + sign.session.player.clockText : sign.session.player.clockText + " ▸"
        isData: true
        fixed: true
        font.pixelSize: Theme.smallSize
    }
    MouseArea {
        id: area
        anchors.fill: parent
        hoverEnabled: true
        onClicked: sign.tape.showPlayhead()
    }
    Hint { text: qsTr("The playhead is out of view. Click to scroll to it."); shown: area.containsMouse }
}
