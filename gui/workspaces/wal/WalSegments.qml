// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalSegments shows how full each segment of a WAL is, and the records of the selected segment as a strip.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property WalModel log
    required property DiskMoment moment
    property real segment: -1  // that the table shows; -1: the newest
    readonly property walSegmentRow current: log.segmentOrNewest(log.total > 0 ? segment : -1)
    signal picked(real segment, real offset)

    spacing: Theme.gapSmall

    Row {
        id: files
        width: parent.width
        spacing: Theme.gap
        readonly property real fileWidth: (width - (root.log.segments.count - 1) * spacing) / Math.max(1, root.log.segments.count)

        Repeater {
            model: root.log.segments
            Rectangle {
                id: file
                required property walSegmentRow row
                readonly property bool isData: true  // its name, see TextLabel
                readonly property bool chosen: !row.reserved && row.sequence === root.current.sequence

                width: files.fileWidth
                height: 1.7 * Theme.smallSize
                radius: 3 * Theme.u
                clip: true
                color: row.reserved ? "transparent" : Theme.color.track
                border.width: chosen ? 2 * Theme.u : row.reserved ? 1 : 0
                border.color: chosen ? Theme.color.accent : Theme.color.strongLine
                activeFocusOnTab: !row.reserved
                Accessible.role: Accessible.Button
                Accessible.name: row.name
                Keys.onSpacePressed: tap.pick()
                HatchArea { anchors.fill: parent; visible: file.row.reserved; color: Theme.color.line }
                Rectangle {
                    x: 2 * Theme.u
                    y: x
                    width: Math.max(0, (parent.width - 2 * x) * Math.min(1, file.row.used / Math.max(1, file.row.size)))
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
                    isData: tight || whole && !file.row.reserved
                    text: file.row.reserved ? tight ? "" : qsTr("%1 (preallocated)").arg(file.row.name)
                        : whole ? file.row.name
                        : tight ? file.row.sequence
                        : qsTr("%1, first index %2").arg(file.row.sequence).arg(file.row.firstIndex)
                    fixed: true
                    quiet: file.row.reserved
                    font.pixelSize: Theme.smallSize
                }
                HoverHandler { id: hover }
                Hint { shown: hover.hovered; isData: true; text: file.row.name }
                TapHandler {
                    id: tap
                    function pick() {
                        if (!file.row.reserved)
                            root.picked(file.row.sequence, 0)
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
        segment: root.current.sequence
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
        visible: root.current.name.length > 0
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
            text: qsTr("%1 of %2 bytes used").arg(grouped(root.current.used)).arg(grouped(root.current.size))
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
