// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The three pools of a member's watches. A watch is a capsule that travels when it changes its pool.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Item {
    id: root

    required property WatchView view
    readonly property var titles: [qsTr("Synced"), qsTr("Unsynced"), qsTr("Victim")]
    readonly property var meanings: [qsTr("up to date"), qsTr("behind"), qsTr("slow client")]
    readonly property real boxWidth: (width - 2 * Theme.gap) / 3
    readonly property real headHeight: 2 * Theme.gap + Theme.bodySize * 1.35 + Theme.smallSize * 1.35
    readonly property real capsuleHeight: Theme.smallSize * 1.8
    readonly property var pitches: [capsuleHeight + Theme.gapSmall, capsuleHeight * 1.75 + Theme.gapSmall, capsuleHeight * 1.75 + Theme.gapSmall]
    readonly property real listHeight: Math.max(2 * pitches[0], heightOf(view.synced, pitches[0]), heightOf(view.catchingUp, pitches[1]),
                                                heightOf(view.waiting, pitches[2]))
    readonly property bool behind: view.catchingUp.count + view.waiting.count > 0  // some watch is

    function heightOf(pool: watchPool, pitch: real): real {
        return (pool.count - pool.more) * pitch + (pool.more > 0 ? Theme.smallSize * 1.5 : 0)
    }

    implicitHeight: headHeight + listHeight + Theme.gapSmall

    Repeater {
        model: 3
        Rectangle {
            id: box
            required property int index
            readonly property watchPool pool: [root.view.synced, root.view.catchingUp, root.view.waiting][index]
            readonly property bool warns: index === 2 && pool.count > 0
            x: index * (root.boxWidth + Theme.gap)
            width: root.boxWidth
            height: root.height
            radius: Theme.radiusSmall
            color: Theme.color.sunken
            border.width: warns ? 1.5 : 1
            border.color: warns ? Theme.color.warning : Theme.color.line
            Accessible.role: Accessible.Grouping
            Accessible.name: qsTr("%1: %2").arg(root.titles[index]).arg(root.view.hidden ? "?" : pool.count)

            Column {
                x: Theme.gap
                y: Theme.gap
                width: parent.width - 2 * Theme.gap
                Item {
                    width: parent.width
                    height: Theme.bodySize * 1.35
                    TextLabel { width: parent.width - number.width; text: root.titles[box.index]; font.weight: Font.DemiBold }
                    TextLabel { id: number; anchors.right: parent.right; text: root.view.hidden ? "?" : box.pool.count; isData: true; fixed: true; quiet: box.pool.count === 0 }
                }
                TextLabel { width: parent.width; text: root.meanings[box.index]; quiet: true; font.pixelSize: Theme.smallSize }
            }
            TextLabel {
                anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gap; bottomMargin: Theme.gapSmall }
                visible: box.pool.more > 0
                text: qsTr("and %n more", "", box.pool.more)
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
    }
    Repeater {
        model: root.view.watchers
        Item {
            id: capsule
            required property string stream
            required property string range
            required property string note
            required property int pool
            required property int place
            required property real share
            required property bool own
            property bool placed: false

            x: pool * (root.boxWidth + Theme.gap) + Theme.gap - 2 * Theme.u
            y: root.headHeight + place * root.pitches[pool]
            width: root.boxWidth - 2 * Theme.gap + 4 * Theme.u
            height: root.capsuleHeight
            Accessible.role: Accessible.StaticText
            Accessible.name: qsTr("%1 watches %2").arg(stream).arg(range)
            Component.onCompleted: laidOut.ask()
            Later { id: laidOut; onDue: capsule.placed = true }
            Behavior on x { enabled: capsule.placed; NumberAnimation { duration: Theme.moveMs; easing.type: Easing.OutCubic } }
            Behavior on y { enabled: capsule.placed; NumberAnimation { duration: Theme.moveMs; easing.type: Easing.OutCubic } }

            Rectangle {
                anchors.fill: parent
                radius: height / 2
                color: capsule.own ? Theme.color.selection : Theme.color.panel
                border.width: 1
                border.color: capsule.pool === 2 ? Theme.color.warning : capsule.own ? Theme.color.accent : Theme.color.strongLine
            }
            TextLabel {
                id: streamLabel
                x: Theme.gap
                height: parent.height
                text: capsule.stream
                isData: true
                fixed: true
                font.weight: Font.DemiBold
                font.pixelSize: Theme.smallSize
            }
            TextLabel {
                x: streamLabel.x + streamLabel.width + Theme.gapSmall
                width: parent.width - x - Theme.gap
                height: parent.height
                text: capsule.range
                isData: true
                fixed: true
                elide: Text.ElideMiddle
                font.pixelSize: Theme.smallSize
            }
            Rectangle {
                id: track
                visible: capsule.share >= 0
                anchors { top: parent.bottom; topMargin: 3 * Theme.u; left: parent.left; leftMargin: Theme.gap }
                width: parent.width - 2 * Theme.gap
                height: 3 * Theme.u
                radius: height / 2
                color: Theme.color.track
                Rectangle {
                    width: parent.width * Math.max(0, capsule.share)
                    height: parent.height
                    radius: parent.radius
                    color: capsule.pool === 2 ? Theme.color.warning : Theme.color.accent
                }
            }
            TextLabel {
                visible: capsule.share >= 0
                anchors { top: track.bottom; left: track.left }
                width: track.width
                text: capsule.note
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
    }
}
