// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The selected write (or election) in six instants, in one line: number, name, and what it took since the one before. A
// click moves the playhead there. The arrow opens the list with its sentences and the bar of where the time went.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.SpaceTime
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property bool whole: false  // the list
    readonly property bool known: trail.known
    property real listHeight: 440 * Theme.u

    implicitHeight: head.height + (whole ? listHeight : line.height)

    TrailView { id: trail; session: root.session.links.traced ? root.session : null }

    Item {
        id: head
        width: parent.width
        height: Theme.controlHeight
        TextLabel {
            id: title
            width: Math.min(implicitWidth, buttons.x - Theme.gap)
            height: parent.height
            text: trail.title
            isData: true
            fixed: true
            font.weight: Font.DemiBold
        }
        TextLabel {
            anchors { left: title.right; leftMargin: Theme.gap; right: buttons.left; rightMargin: Theme.gap }
            height: parent.height
            text: trail.place
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        Row {
            id: buttons
            anchors.right: parent.right
            spacing: Theme.gapSmall
            IconButton { text: root.whole ? "▾" : "▴"; hint: root.whole ? qsTr("Hide details") : qsTr("Describe each stage"); onClicked: root.whole = !root.whole }
        }
    }
    Row {
        id: line
        anchors { left: parent.left; right: parent.right; top: head.bottom }
        visible: !root.whole
        height: 24 * Theme.u + 2.9 * Theme.smallSize
        Repeater {
            model: 6
            Item {
                id: step
                required property int index
                readonly property var instant: trail.steps[index] ?? {number: index + 1, name: "", text: "", at: "", share: "", known: false}
                width: line.width / 6
                height: line.height
                opacity: instant.known ? 1 : 0.55
                activeFocusOnTab: instant.known
                Accessible.role: Accessible.Button
                Accessible.name: qsTr("%1: %2").arg(instant.name).arg(instant.at)
                Accessible.description: instant.text
                Keys.onReturnPressed: trail.go(index)
                Keys.onSpacePressed: trail.go(index)
                Rectangle {
                    visible: step.index < 5
                    x: badge.width
                    y: badge.height / 2 - height / 2
                    width: step.width - badge.width
                    height: 2 * Theme.u
                    color: Theme.color.strongLine
                }
                Rectangle {
                    id: badge
                    width: 24 * Theme.u
                    height: width
                    radius: width / 2
                    color: step.instant.known ? Theme.color.warning : Theme.color.track
                    border.width: step.activeFocus || area.containsMouse ? 2 : 0
                    border.color: Theme.color.text
                    TextLabel {
                        anchors.centerIn: parent
                        text: String(step.instant.number)
                        isData: true
                        color: step.instant.known ? Theme.color.stage : Theme.color.dim
                        font.pixelSize: Theme.smallSize
                        font.weight: Font.Bold
                    }
                }
                TextLabel {
                    id: name
                    y: badge.height + 1
                    width: step.width - Theme.gapSmall
                    text: step.instant.name
                    font.pixelSize: Theme.smallSize
                    fontSizeMode: Text.HorizontalFit
                    minimumPixelSize: Theme.smallSize * 0.8
                    font.weight: Font.DemiBold
                }
                TextLabel {
                    anchors.top: name.bottom
                    width: step.width - Theme.gapSmall
                    text: step.instant.share.length > 0 ? step.instant.share : step.instant.at
                    isData: true
                    fixed: true
                    quiet: true
                    font.pixelSize: Theme.smallSize
                }
                MouseArea { id: area; anchors.fill: parent; hoverEnabled: true; onClicked: trail.go(step.index) }
                Hint { shown: area.containsMouse; text: step.instant.text; above: true }
            }
        }
    }
    PutTrail {
        anchors { left: parent.left; right: parent.right; top: head.bottom }
        height: root.listHeight
        visible: root.whole
        titled: false
        trail: trail
    }
}
