// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The segments of a log, how far each is filled, and the records of the chosen one as a strip.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property WalModel log
    required property DiskMoment moment
    property real segment: -1  // that the table shows; -1: the newest
    readonly property var segments: log.segments
    readonly property var last: segments.filter(one => !one.reserved).slice(-1)[0]
    readonly property var current: segments.find(one => !one.reserved && one.sequence === segment) ?? last
    signal picked(real segment, real offset)

    spacing: Theme.gapSmall

    Row {
        id: files
        width: parent.width
        spacing: Theme.gap
        readonly property real fileWidth: (width - (root.log.segments.length - 1) * spacing) / Math.max(1, root.log.segments.length)

        Repeater {
            model: root.log.segments.length  // so that they stay while their fill grows
            Rectangle {
                id: file
                required property int index
                readonly property bool isData: true  // its name, see TextLabel
                readonly property var about: root.log.segments[index] ?? {name: "", sequence: -1, from: 0, used: 0, size: 0, reserved: true}
                readonly property bool chosen: root.current !== undefined && !about.reserved && about.sequence === root.current.sequence

                width: files.fileWidth
                height: 1.7 * Theme.smallSize
                radius: 3 * Theme.u
                clip: true
                color: about.reserved ? "transparent" : Theme.color.track
                border.width: chosen ? 2 * Theme.u : about.reserved ? 1 : 0
                border.color: chosen ? Theme.color.accent : Theme.color.strongLine
                activeFocusOnTab: !about.reserved
                Accessible.role: Accessible.Button
                Accessible.name: about.name
                Keys.onSpacePressed: tap.pick()
                HatchArea { anchors.fill: parent; visible: file.about.reserved; color: Theme.color.line }
                Rectangle {
                    x: 2 * Theme.u
                    y: x
                    width: Math.max(0, (parent.width - 2 * x) * Math.min(1, file.about.used / Math.max(1, file.about.size)))
                    height: parent.height - 2 * y
                    radius: 2 * Theme.u
                    color: Theme.color.selection
                }
                TextLabel {
                    anchors.fill: parent
                    // A whole name takes 37 letters; of many files the number alone has room.
                    readonly property bool whole: file.width > 25 * Theme.smallSize
                    readonly property bool tight: file.width < 9 * Theme.smallSize
                    leftPadding: tight ? 0 : Theme.gap
                    rightPadding: leftPadding
                    horizontalAlignment: tight ? Text.AlignHCenter : Text.AlignLeft
                    isData: tight || whole && !file.about.reserved
                    text: file.about.reserved ? tight ? "" : qsTr("%1 (preallocated)").arg(file.about.name)
                        : whole ? file.about.name
                        : tight ? file.about.sequence
                        : qsTr("%1, first index %2").arg(file.about.sequence).arg(file.about.from)
                    fixed: true
                    quiet: file.about.reserved
                    font.pixelSize: Theme.smallSize
                }
                HoverHandler { id: hover }
                Hint { shown: hover.hovered; isData: true; text: file.about.name }
                TapHandler {
                    id: tap
                    function pick() {
                        if (!file.about.reserved)
                            root.picked(file.about.sequence, 0)
                    }
                    onTapped: pick()
                }
            }
        }
    }
    WalStrip {
        id: strip
        width: parent.width
        height: 22 * Theme.u
        log: root.log
        moment: root.moment
        segment: root.current ? root.current.sequence : 0
        Accessible.role: Accessible.Graphic
        Accessible.name: qsTr("Records in this segment. Each record’s width is proportional to its size.")
        MouseArea {
            anchors.fill: parent
            function go(x) { root.picked(strip.segment, strip.offsetAt(x)) }
            onPressed: event => go(event.x)
            onPositionChanged: event => go(event.x)
        }
    }
    Item {
        width: parent.width
        height: 1.4 * Theme.smallSize
        visible: root.current !== undefined
        Row {
            id: signs
            height: parent.height
            visible: used.x > width
            spacing: Theme.gapSmall
            Rectangle { anchors.verticalCenter: parent.verticalCenter; width: 0.8 * Theme.smallSize; height: width; radius: 2; color: Theme.termFill(1); border.width: 1; border.color: Theme.termEdge(1) }
            TextLabel { height: parent.height; rightPadding: Theme.gap; text: qsTr("entry (colored by term)"); quiet: true; font.pixelSize: Theme.smallSize }
            Rectangle { anchors.verticalCenter: parent.verticalCenter; width: 0.8 * Theme.smallSize; height: width; radius: 2; color: Theme.color.strongLine }
            TextLabel { height: parent.height; text: qsTr("state"); quiet: true; font.pixelSize: Theme.smallSize }
        }
        TextLabel {
            id: used
            anchors.right: parent.right
            height: parent.height
            function grouped(bytes: real): string { return bytes.toLocaleString(Qt.locale("en_US"), "f", 0) }
            text: root.current ? qsTr("%1 of %2 bytes used").arg(grouped(root.current.used)).arg(grouped(root.current.size)) : ""
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
