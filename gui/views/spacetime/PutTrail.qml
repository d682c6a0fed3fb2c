// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One write or election in six instants, with their times, and where the time went. A click on a row moves the playhead there. With
// `beside`, the times of another write stand in a second column.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.SpaceTime
import Raftarium.Theme

ScrollPane {
    id: root

    required property TrailView trail
    property TrailView beside: null
    property bool titled: true  // what it is stands above the list
    readonly property bool both: beside !== null && beside.known
    readonly property var steps: trail.steps
    readonly property var otherSteps: both ? beside.steps : []
    readonly property real timeWidth: 78 * Theme.u

    contentHeight: column.height

    component Bar: Column {
        id: bar
        required property TrailView of
        spacing: Theme.gapSmall
        TextLabel {
            width: parent.width
            text: qsTr("Path of %1").arg(bar.of.whole)
            font.pixelSize: Theme.bodySize
            font.weight: Font.DemiBold
        }
        Row {
            id: pieces
            readonly property var shares: bar.of.parts
            readonly property real longest: shares.reduce((most, part) => Math.max(most, part.share), 0)
            width: parent.width
            height: 24 * Theme.u
            spacing: 2
            Repeater {
                model: bar.of.parts
                Rectangle {
                    id: part
                    required property var modelData
                    readonly property bool most: modelData.share === pieces.longest
                    width: Math.max(2, (pieces.width - 8) * modelData.share)
                    height: pieces.height
                    radius: 3 * Theme.u
                    color: most ? Theme.color.accent : Theme.color.track
                    TextLabel {
                        anchors.fill: parent
                        visible: implicitWidth + 6 < part.width
                        text: part.modelData.name
                        horizontalAlignment: Text.AlignHCenter
                        color: part.most ? Theme.color.onAccent : Theme.color.text
                        font.pixelSize: Theme.smallSize
                    }
                    Hint { text: qsTr("%1: %2").arg(part.modelData.name).arg(part.modelData.time); shown: over.hovered }
                    HoverHandler { id: over }
                }
            }
        }
    }

    Column {
        id: column
        width: root.innerWidth
        spacing: Theme.gap

        SectionTitle { visible: root.titled; text: root.trail.heading }
        TextLabel { width: parent.width; visible: root.titled; text: root.trail.title; isData: true; fixed: true }
        TextLabel { width: parent.width; visible: root.titled; text: root.trail.place; quiet: true; font.pixelSize: Theme.smallSize }
        Row {
            visible: root.both
            anchors.right: parent.right
            TextLabel { width: root.timeWidth; text: qsTr("pinned"); quiet: true; horizontalAlignment: Text.AlignRight; font.pixelSize: Theme.smallSize }
            TextLabel { width: root.timeWidth; text: qsTr("selected"); quiet: true; horizontalAlignment: Text.AlignRight; font.pixelSize: Theme.smallSize }
        }
        Repeater {
            model: root.steps
            Item {
                id: step
                required property int index
                required property var modelData
                width: column.width
                height: Math.max(words.height, 40 * Theme.u) + Theme.gapSmall
                opacity: modelData.known ? 1 : 0.55
                activeFocusOnTab: modelData.known
                Accessible.role: Accessible.Button
                Accessible.name: qsTr("%1: %2").arg(modelData.name).arg(modelData.at)
                Keys.onReturnPressed: root.trail.go(index)

                Rectangle {
                    anchors { fill: parent; margins: -3 * Theme.u }
                    radius: Theme.radiusSmall
                    color: root.trail.hovered === step.index || step.activeFocus ? Theme.color.selection : "transparent"
                }
                Rectangle {
                    id: badge
                    y: 2 * Theme.u
                    width: 24 * Theme.u
                    height: width
                    radius: width / 2
                    color: step.modelData.known ? Theme.color.warning : Theme.color.track
                    TextLabel {
                        anchors.centerIn: parent
                        text: String(step.modelData.number)
                        isData: true
                        color: step.modelData.known ? Theme.color.stage : Theme.color.dim
                        font.pixelSize: Theme.smallSize
                        font.weight: Font.Bold
                    }
                }
                Rectangle {
                    visible: step.index < 5
                    x: badge.width / 2 - width / 2
                    y: badge.y + badge.height
                    width: 2 * Theme.u
                    height: step.height + column.spacing - badge.height
                    color: Theme.color.strongLine
                }
                Column {
                    id: words
                    x: badge.width + Theme.gap
                    width: parent.width - x - times.width - Theme.gap
                    TextLabel { width: parent.width; text: step.modelData.name; font.weight: Font.DemiBold }
                    TextLabel { width: parent.width; text: step.modelData.text; wrapMode: Text.Wrap; quiet: true; font.pixelSize: Theme.smallSize }
                }
                Row {
                    id: times
                    anchors.right: parent.right
                    Column {
                        visible: root.both
                        width: root.timeWidth
                        TextLabel { width: parent.width; horizontalAlignment: Text.AlignRight; text: root.both ? root.otherSteps[step.index].at : ""; isData: true; fixed: true; quiet: true }
                        TextLabel { width: parent.width; horizontalAlignment: Text.AlignRight; text: root.both ? root.otherSteps[step.index].share : ""; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
                    }
                    Column {
                        width: root.timeWidth
                        TextLabel { width: parent.width; horizontalAlignment: Text.AlignRight; text: step.modelData.at; isData: true; fixed: true }
                        TextLabel { width: parent.width; horizontalAlignment: Text.AlignRight; text: step.modelData.share; isData: true; fixed: true; color: Theme.color.warning; font.pixelSize: Theme.smallSize }
                    }
                }
                MouseArea {
                    anchors.fill: parent
                    hoverEnabled: true
                    onEntered: root.trail.hovered = step.index
                    onExited: root.trail.hovered = -1
                    onClicked: root.trail.go(step.index)
                }
            }
        }
        Rectangle { width: parent.width; height: 1; color: Theme.color.line }
        Bar { width: parent.width; of: root.trail }
        Bar { width: parent.width; of: root.both ? root.beside : root.trail; visible: root.both }
        TextLabel { width: parent.width; visible: text.length > 0; text: root.trail.way; wrapMode: Text.Wrap; quiet: true; font.pixelSize: Theme.smallSize }
    }
}
