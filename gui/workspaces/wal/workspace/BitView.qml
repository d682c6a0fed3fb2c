// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BitView shows the bits of the byte under the pointer or the keyboard cursor, grouped by their meaning.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    required property RecordDetails details
    readonly property real cell: Math.min(26 * Theme.u, width / 10.5)

    clip: true

    SmallText {
        id: title
        width: place.x - Theme.gapSmall
        height: 24 * Theme.u
        text: root.details.pointed >= 0 ? qsTr("Byte under pointer") : qsTr("Byte at cursor")
        font.weight: Font.DemiBold
    }
    SmallText {
        id: place
        x: root.width - width
        height: title.height
        text: root.details.byteText
        quiet: true
    }
    Row {
        id: groups
        x: (root.width - width) / 2
        y: title.height + 5 * Theme.u
        spacing: 0.6 * root.cell

        Repeater {
            model: root.details.bits

            Column {
                id: group
                required property walBitGroup row
                readonly property color ink: row.main ? Theme.color.accent : Theme.color.dim

                width: Math.max(2.2, row.bits.length) * root.cell

                Row {
                    x: (group.width - width) / 2
                    bottomPadding: Theme.gapSmall
                    spacing: 2

                    Repeater {
                        model: group.row.bits.split("")

                        Rectangle {
                            id: bit
                            required property string modelData

                            width: root.cell - 2
                            height: 25 * Theme.u
                            radius: 4 * Theme.u
                            color: Qt.alpha(group.ink, 0.18)

                            SmallText {
                                anchors.centerIn: parent
                                text: bit.modelData
                                isData: true
                                fixed: true
                            }
                        }
                    }
                }
                Rectangle {
                    x: (group.width - width) / 2
                    width: group.row.bits.length * root.cell - 2
                    height: 2
                    color: group.ink
                }
                Repeater {
                    model: [group.row.title, group.row.detail]

                    SmallText {
                        required property int index
                        required property string modelData

                        x: -Theme.gapSmall
                        width: group.width - 2 * x
                        height: 17 * Theme.u
                        text: modelData
                        isData: true
                        color: index === 0 ? group.ink : Theme.color.dim
                        elide: Text.ElideLeft
                        horizontalAlignment: Text.AlignHCenter
                        font.pixelSize: Math.round(12 * Theme.u)
                        font.weight: index === 0 ? Font.DemiBold : Font.Normal
                    }
                }
            }
        }
    }
    SmallText {
        y: groups.y + (root.details.bits.count > 0 ? 70 * Theme.u : 0)
        width: root.width
        height: root.height - y
        visible: height >= 1.2 * font.pixelSize
        text: root.details.explanation || qsTr("Hover over a byte to see its bits.")
        quiet: root.details.explanation.length === 0
        wrapMode: Text.Wrap
        verticalAlignment: Text.AlignTop
        font.pixelSize: Math.round(13 * Theme.u)
    }
}
