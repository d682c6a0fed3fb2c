// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The names of the marks. A click goes there; a click on the one where the playhead stands edits it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Timeline
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property TimelineItem tape
    required property Session session
    signal editAsked(at: real)

    Repeater {
        model: root.tape.notes
        Rectangle {
            id: flag
            required property real place
            required property real room
            required property string label
            required property string kind
            required property real time

            function press() {
                if (root.session.player.time === time) root.editAsked(time)
                else root.session.player.seek(time)
            }
            visible: kind === "mark"
            x: place
            y: root.tape.notesTop
            width: room
            height: name.implicitHeight
            radius: Theme.radiusSmall / 2
            color: area.containsMouse ? Theme.color.hover : Theme.color.selection
            border.width: activeFocus ? 2 : 0
            border.color: Theme.color.accent
            activeFocusOnTab: visible
            Accessible.role: Accessible.Button
            Accessible.name: label
            Keys.onSpacePressed: press()
            Keys.onReturnPressed: press()
            Keys.onDeletePressed: root.session.marks.remove(time)
            TextLabel { id: name; anchors.centerIn: parent; text: flag.label; isData: true; font.pixelSize: Theme.smallSize }
            MouseArea {
                id: area
                anchors.fill: parent
                hoverEnabled: true
                onClicked: flag.press()
            }
            Hint { text: qsTr("Go to this bookmark. Click again to rename or remove it."); shown: area.containsMouse }
        }
    }
}
