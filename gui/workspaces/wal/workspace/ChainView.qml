// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChainView shows how the CRC of the selected record continues that of the record before it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property RecordDetails details
    required property bool brief  // the neighbors are left out
    readonly property real margin: 12 * Theme.u

    signal recordRequested(int record)

    bottomPadding: Theme.gapSmall

    Rectangle {
        width: root.width
        height: 1
        color: Theme.color.line
    }
    SmallText {
        x: root.margin
        width: root.width - 2 * x
        height: (root.brief ? 26 : 31) * Theme.u
        text: qsTr("CRC chain")
        font.weight: Font.DemiBold

        SmallText {
            anchors.right: parent.right
            height: parent.height
            visible: root.details.chain.count > 0
            text: root.details.valid ? qsTr("valid") : qsTr("broken")
            color: root.details.valid ? Theme.color.accent : Theme.color.danger
        }
    }
    Item {
        width: root.width
        height: (root.brief ? 1 : 3) * 22 * Theme.u

        Column {
            x: root.margin / 2

            Repeater {
                model: root.details.chain

                SelectableRow {
                    id: link
                    required property walChainLink row

                    width: root.width - root.margin
                    height: 22 * Theme.u
                    visible: row.own || !root.brief
                    Accessible.name: qsTr("Record %1, CRC %2").arg(row.number).arg(row.crc)
                    onClicked: root.recordRequested(row.number)

                    Rectangle {
                        anchors.fill: parent
                        visible: link.row.own || !link.row.valid
                        radius: link.radius
                        color: link.row.valid ? Theme.color.hover : Qt.alpha(Theme.color.danger, 0.16)
                    }
                    Row {
                        x: root.margin / 2
                        spacing: Theme.gap

                        SmallText {
                            height: link.height
                            text: link.row.number
                            isData: true
                            fixed: true
                            quiet: !link.row.own
                        }
                        SmallText {
                            height: link.height
                            text: link.row.crc
                            isData: true
                            fixed: true
                            color: !link.row.valid ? Theme.color.danger
                                 : link.row.own ? Theme.color.vote : Theme.color.text
                        }
                        SmallText {
                            width: mark.x - x - Theme.gap
                            height: link.height
                            text: link.row.text
                            isData: true
                            quiet: !link.row.own
                        }
                    }
                    SmallText {
                        id: mark
                        x: link.width - width - root.margin / 2
                        height: link.height
                        text: link.row.valid ? "✓" : "✗"
                        isData: true
                        color: link.row.valid ? Theme.color.accent : Theme.color.danger
                    }
                }
            }
        }
    }
    SmallText {
        x: root.margin
        width: root.width - 2 * x
        height: 24 * Theme.u
        text: root.details.formula
        isData: true
        fixed: true
        color: root.details.valid ? Theme.color.dim : Theme.color.danger
        font.pixelSize: Math.round(12 * Theme.u)
        fontSizeMode: Text.HorizontalFit
        minimumPixelSize: 9
    }
}
