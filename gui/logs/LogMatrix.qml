// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The logs of all members: a row a member, a column an index. One column is wide and shows the entries themselves: the one
// under the pointer, else that of the selected entry, else the newest.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Glyphs
import Raftarium.Logs
import Raftarium.Models
import Raftarium.Theme

FocusScope {
    id: root
    objectName: "logMatrix"

    required property Session session
    property bool teaching: false  // a few signs are enough
    property size corner: Qt.size(0, Theme.gapLarge + Theme.controlHeight + Theme.gapSmall)  // of the view switch

    activeFocusOnTab: true
    Accessible.role: Accessible.Table
    Accessible.name: qsTr("Logs, %1").arg(matrix.rangeText)
    Keys.onPressed: event => {
        const page = event.key === Qt.Key_PageUp ? -8 : event.key === Qt.Key_PageDown ? 8 : 0
        const step = event.modifiers & Qt.ControlModifier ? event.key === Qt.Key_Left ? -1 : event.key === Qt.Key_Right ? 1 : 0 : 0
        event.accepted = true
        if (page !== 0)
            matrix.scrollBy(page)
        else if (step !== 0)
            matrix.moveBy(step)
        else if (event.key === Qt.Key_Home)
            matrix.scrollTo(0)
        else if (event.key === Qt.Key_End)
            matrix.followNewest()
        else
            event.accepted = false
    }

    MatrixItem {
        id: matrix
        objectName: "matrix"
        anchors.fill: parent
        session: root.session
        topReserve: root.corner.height + Theme.gapSmall
        bottomReserve: foot.height + Theme.gap
    }

    MouseArea {
        id: pointer
        property real wheelLeft: 0
        anchors.fill: parent
        hoverEnabled: true
        onPositionChanged: mouse => matrix.hover(mouse.x, mouse.y)
        onExited: matrix.hover(-1, -1)
        onPressed: mouse => {
            root.forceActiveFocus()
            matrix.press(mouse.x, mouse.y)
        }
        onWheel: wheel => {
            // A notch is three columns; a touchpad tells parts of one.
            wheelLeft -= (Math.abs(wheel.angleDelta.x) > Math.abs(wheel.angleDelta.y) ? wheel.angleDelta.x : wheel.angleDelta.y) / 40
            const columns = Math.trunc(wheelLeft)
            wheelLeft -= columns
            matrix.scrollBy(columns)
        }
    }

    // Screen readers read each row as a whole.
    Repeater {
        model: matrix.members
        Item {
            required property rect box
            required property string spoken

            x: box.x
            y: box.y
            width: box.width
            height: box.height
            Accessible.role: Accessible.Row
            Accessible.name: spoken
        }
    }

    TextLabel {
        anchors { right: parent.right; rightMargin: Theme.gapLarge }
        y: Theme.gapLarge
        height: Theme.controlHeight
        text: matrix.rangeText
        quiet: true
    }

    Item {
        id: foot
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge; bottomMargin: Theme.gap }
        height: legend.implicitHeight + Theme.gap + 14 * Theme.u

        Rectangle {  // the whole log, and the part of it that is in view
            id: track
            width: parent.width
            height: 6 * Theme.u
            radius: height / 2
            visible: matrix.scrollable
            color: Theme.color.track
            Rectangle {
                x: track.width * matrix.shareFrom
                width: Math.max(14 * Theme.u, track.width * (matrix.shareTo - matrix.shareFrom))
                height: parent.height
                radius: parent.radius
                color: Theme.color.strongLine
            }
            MouseArea {
                anchors.fill: parent
                anchors.margins: -6 * Theme.u
                onPressed: mouse => matrix.scrollTo((mouse.x - 6 * Theme.u) / track.width)
                onPositionChanged: mouse => matrix.scrollTo((mouse.x - 6 * Theme.u) / track.width)
            }
        }
        Legend {
            id: legend
            anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
            kinds: matrix.signs
            few: root.teaching
            term: matrix.term
        }
    }
}
