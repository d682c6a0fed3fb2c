// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BytesView shows the bytes of a record, eight to a row, next to their meaning. Hovering over a byte or a meaning
// outlines its field, and a click selects a byte.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme
import Raftarium.Wal

ListView {
    id: root
    objectName: "bytes"

    required property RecordBytes bytes
    property int held: -1  // the byte that was clicked
    property int rows: 8  // in sight; as many for a short record, so that nothing moves from one record to the next
    readonly property var inks: [Theme.color.text, Theme.color.vote, Theme.color.warning, Theme.color.append, Theme.color.dim]
    readonly property bool narrow: width < 30 * Theme.bodySize  // the meanings need the room
    readonly property int letterSize: narrow ? Theme.smallSize : Theme.bodySize
    readonly property real cell: 3 * letter.advanceWidth  // of a byte with the gap behind it
    readonly property real rowHeight: 1.5 * Theme.bodySize
    readonly property int placeDigits: Math.max(4, bytes.offset.length - 2)
    readonly property real placeWidth: narrow ? 0 : (placeDigits + 1.3) * letter.advanceWidth * Theme.smallSize / letterSize

    implicitHeight: rows * rowHeight
    clip: true
    cacheBuffer: 0
    reuseItems: true
    model: bytes
    boundsBehavior: Flickable.StopAtBounds
    C.ScrollBar.vertical: ThinScrollBar { overlay: true }
    activeFocusOnTab: true
    Accessible.role: Accessible.List
    Accessible.name: qsTr("Record bytes")

    function hold(at: int) {
        held = Math.max(0, Math.min(bytes.size - 1, at))
        positionViewAtIndex(Math.floor(held / 8), ListView.Contain)
        bytes.pointed = held
    }
    Keys.onLeftPressed: hold(held - 1)
    Keys.onRightPressed: hold(held + 1)
    Keys.onUpPressed: hold(held - 8)
    Keys.onDownPressed: hold(held + 8)
    Connections {
        target: root.bytes
        function onRecordChanged() { root.held = -1 }
    }
    TextMetrics { id: letter; font.family: Theme.mono; font.pixelSize: root.letterSize; text: "0" }

    delegate: Item {
        id: line
        required property int index
        required property walByteRow row
        readonly property int begin: 8 * index
        // The part of the field at hand that stands in this row.
        readonly property int markBegin: Math.max(begin, root.bytes.fieldBegin)
        readonly property int markEnd: Math.min(begin + 8, root.bytes.fieldEnd)

        width: root.width
        height: root.rowHeight
        readonly property bool isData: true  // its name, see TextLabel
        Accessible.role: Accessible.ListItem
        Accessible.name: row.offset + ": " + Array.from(row.runs, run => run.text).join(" ")
        Accessible.description: Array.from(row.meanings, meaning => meaning.text).join(", ")

        TextLabel { width: root.placeWidth; visible: width > 0; height: parent.height; text: line.row.offset; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
        Item {
            id: cells
            x: root.placeWidth
            width: 8 * root.cell
            height: parent.height
            Repeater {
                model: line.row.runs
                Rectangle {
                    id: run
                    required property walByteLabel modelData
                    x: (modelData.begin - line.begin) * root.cell
                    width: (modelData.text.length + 1) / 3 * root.cell
                    height: cells.height
                    color: Qt.alpha(root.inks[modelData.part], 0.1)
                    HatchArea { anchors.fill: parent; visible: run.modelData.part === 4; color: Theme.color.strongLine }
                    TextLabel {
                        x: root.cell / 6
                        height: parent.height
                        text: run.modelData.text
                        isData: true
                        fixed: true
                        font.pixelSize: root.letterSize
                        elide: Text.ElideNone
                        color: root.inks[run.modelData.part]
                    }
                }
            }
            Rectangle {
                visible: line.markEnd > line.markBegin
                x: (line.markBegin - line.begin) * root.cell
                width: (line.markEnd - line.markBegin) * root.cell
                height: parent.height
                color: "transparent"
                border.width: Math.max(1, 1.5 * Theme.u)
                border.color: Theme.color.accent
                radius: 2 * Theme.u
            }
            Rectangle {
                visible: Math.floor(root.held / 8) === line.index
                x: (root.held - line.begin) * root.cell
                width: root.cell
                height: parent.height
                color: "transparent"
                border.width: 2 * Theme.u
                border.color: Theme.color.danger
                radius: 3 * Theme.u
            }
            MouseArea {
                anchors.fill: parent
                hoverEnabled: true
                function byteAt(x) { return line.begin + Math.max(0, Math.min(7, Math.floor(x / root.cell))) }
                onPositionChanged: event => root.bytes.pointed = byteAt(event.x)
                onExited: root.bytes.pointed = root.held
                onClicked: event => {
                    root.forceActiveFocus(Qt.MouseFocusReason)
                    root.hold(byteAt(event.x))
                }
            }
        }
        Row {
            id: words
            anchors { left: cells.right; leftMargin: Theme.gap; right: parent.right }
            height: parent.height
            spacing: 1.5 * Theme.gap
            clip: true
            Repeater {
                model: line.row.meanings
                TextLabel {
                    id: meaning
                    required property walByteLabel modelData
                    width: Math.min(implicitWidth, Math.max(0, words.width - x))
                    height: words.height
                    text: modelData.text
                    isData: true
                    color: root.inks[modelData.part]
                    font.pixelSize: Theme.smallSize
                    font.underline: hover.hovered
                    HoverHandler {
                        id: hover
                        onHoveredChanged: root.bytes.pointed = hovered ? meaning.modelData.begin : root.held
                    }
                }
            }
        }
    }
}
