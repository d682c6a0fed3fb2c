// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A voter in its group. The mark at its edge says whether its disk has the entry that the group waits for.
import QtQuick
import Raftarium.Glyphs
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme

Item {
    id: root

    required property voterItem shown
    required property double waitsFor

    readonly property bool down: shown.process === NodeProcess.Stopped || shown.process === NodeProcess.Starting
    readonly property bool leads: shown.role === "leader" && !down
    readonly property real crown: leads ? width * 0.09 : 0

    opacity: shown.leaves ? 0.55 : 1

    MemberSign {
        // The crown stands above the disc, which is as large as the others.
        anchors { fill: parent; leftMargin: -root.crown; rightMargin: -root.crown; topMargin: -2 * root.crown }
        role: root.shown.role
        process: root.shown.process
        term: root.shown.term
        known: root.shown.known
        named: true
    }
    TextLabel {
        anchors.centerIn: parent
        anchors.verticalCenterOffset: root.down ? -height * 0.28 : root.leads ? root.height * 0.03 : 0
        width: parent.width * 0.8
        horizontalAlignment: Text.AlignHCenter
        text: root.shown.name
        isData: true
        color: root.down || !root.shown.known ? Theme.color.text : root.shown.role === "learner" ? Theme.color.text : Theme.termText(root.shown.term)
        font.weight: Font.Bold
        font.pixelSize: Math.max(Theme.smallSize, Math.min(Theme.bodySize, root.width * 0.36))
    }
    Rectangle {
        visible: root.waitsFor > 0 && !root.down
        anchors { right: parent.right; top: parent.top; margins: -5 * Theme.u }
        width: 15 * Theme.u
        height: width
        radius: width / 2
        color: root.shown.has ? Theme.color.text : Theme.color.panel
        border.width: 1.5 * Theme.u
        border.color: root.shown.has ? Theme.color.panel : Theme.color.accent

        Item {  // a check mark, which is too small to be text
            anchors.centerIn: parent
            anchors.verticalCenterOffset: -0.05 * parent.width
            width: 0.5 * parent.width
            height: 0.3 * parent.width
            visible: root.shown.has
            rotation: -45

            Rectangle {
                width: 1.5 * Theme.u
                height: parent.height
                color: Theme.color.panel
                antialiasing: true
            }
            Rectangle {
                anchors.bottom: parent.bottom
                width: parent.width
                height: 1.5 * Theme.u
                color: Theme.color.panel
                antialiasing: true
            }
        }
    }
    HoverHandler { id: hover }
    Hint {
        text: root.waitsFor === 0 || root.down ? "" : root.shown.has ? qsTr("Entry %1 is on this node’s disk").arg(root.waitsFor) : qsTr("Entry %1 is being sent to this node").arg(root.waitsFor)
        shown: hover.hovered && text.length > 0
    }
}
