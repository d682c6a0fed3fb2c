// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Time runs to the right, a line for each member and client; arrows are messages. The causes and effects of what is selected
// are lit. Beside it stands the selected write; "Compare" keeps what is shown and puts the next selection next to it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Glyphs
import Raftarium.Models
import Raftarium.SpaceTime
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property bool teaching: false  // a few signs are enough
    property bool comparing: false
    property bool bare: false  // without search and buttons, for pictures to keep
    readonly property var hits: picture.hitTimes
    property size corner: Qt.size(Theme.gapLarge, 0)  // of the view switch
    readonly property bool listed: write.known || (comparing && keptWrite.known)

    TrailView { id: write; session: root.session }
    TrailView { id: keptWrite; session: root.session; held: true }

    function compare() {
        if (!comparing) {
            keptWrite.take(write)
            kept.copyFrom(picture)
        }
        comparing = !comparing
    }

    SearchBar {
        id: search
        anchors { left: parent.left; leftMargin: root.corner.width; top: parent.top; topMargin: Theme.gapLarge }
        width: Math.max(0, Math.min(330 * Theme.u, tools.x - x - Theme.gap))
        visible: width > 150 * Theme.u && !root.bare
        plot: picture
    }
    Row {
        id: tools
        visible: !root.bare
        anchors { right: parent.right; rightMargin: Theme.gapLarge; verticalCenter: search.verticalCenter }
        spacing: Theme.gap
        TextLabel {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.width - root.corner.width > 734 * Theme.u && text.length > 0
            text: picture.summary
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        PushButton {
            visible: root.width > 640 * Theme.u
            text: qsTr("Fit")
            hint: qsTr("Zoom to fit the selected write or the latest activity (scroll to zoom, drag to pan)")
            onClicked: picture.fit()
        }
        PushButton {
            text: root.comparing ? qsTr("End comparison") : qsTr("Compare")
            hint: qsTr("Pin this diagram to compare it with the next item you select")
            enabled: root.comparing || picture.summary.length > 0
            checked: root.comparing
            onClicked: root.compare()
        }
    }

    Plot {
        id: kept
        anchors { left: parent.left; leftMargin: 2; top: search.bottom; topMargin: Theme.gap; bottom: legend.top }
        width: root.comparing ? plots.width / 2 - Theme.gap : 0
        visible: root.comparing
        session: root.session
        trail: keptWrite
        nsPerPixel: picture.nsPerPixel  // the same scale, so that lengths compare
    }
    Item {
        id: plots
        anchors { left: parent.left; leftMargin: 2; right: side.visible ? side.left : parent.right; rightMargin: 2; top: search.bottom; topMargin: Theme.gap; bottom: legend.top }
        Rectangle {
            visible: root.comparing
            x: Math.round(parent.width / 2)
            width: 1
            height: parent.height
            color: Theme.color.strongLine
        }
        Plot {
            id: picture
            anchors { right: parent.right; top: parent.top; bottom: parent.bottom }
            width: root.comparing ? parent.width / 2 - Theme.gap : parent.width
            session: root.session
            trail: write
        }
    }
    Rectangle {
        id: side
        anchors { right: parent.right; top: search.bottom; topMargin: Theme.gap; bottom: legend.top }
        width: 330 * Theme.u
        visible: root.listed && root.width > 860 * Theme.u
        color: Theme.color.panel
        Rectangle { width: 1; height: parent.height; color: Theme.color.line }
        PutTrail {
            anchors { fill: parent; margins: Theme.gapLarge }
            trail: root.comparing && !write.known ? keptWrite : write
            beside: root.comparing && write.known ? keptWrite : null
        }
    }
    Legend {
        id: legend
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge; topMargin: 0; bottomMargin: Theme.gap }
        kinds: picture.kinds
        few: root.teaching
    }
}
