// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ViewSwitch selects the stage view. It has one segment per view, with a divider before the storage views, and becomes
// a button with a menu if the segments need more than `maxWidth`.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Views

Item {
    id: root

    property int current: 0  // an index into ViewList
    property int textPixels: Theme.bodySize
    property real maxWidth: 10000
    readonly property real inset: 2
    readonly property real dividerWidth: Theme.gap + 1
    readonly property bool compact: segments.width > maxWidth
    signal chosen(int index)

    implicitWidth: compact ? menuButton.width : segments.width
    implicitHeight: Math.max(Theme.controlHeight, Math.round(1.9 * textPixels))

    Rectangle {
        id: segments

        visible: !root.compact
        width: row.width + 2 * root.inset
        height: root.height
        radius: Theme.radiusSmall + root.inset
        color: Theme.color.sunken
        border.width: 1
        border.color: Theme.color.line

        // The segments are placed by bindings, because a Row does not lay out while it is hidden.
        Item {
            id: row

            readonly property var widths: Array.from(ViewList.titles).map((title, index) => {
                const padding = 1.2 * metrics.font.pixelSize
                return Math.ceil(metrics.advanceWidth(title) + padding) + (row.divides(index) ? root.dividerWidth : 0)
            })

            function divides(index: int): bool {
                return index > 0 && ViewList.showsStorage(index) !== ViewList.showsStorage(index - 1)
            }
            function offsetOf(index: int): real {
                return row.widths.slice(0, index).reduce((sum, each) => sum + each, 0)
            }

            x: root.inset
            y: root.inset
            width: row.offsetOf(ViewList.names.length)
            height: segments.height - 2 * root.inset

            Repeater {
                model: ViewList.names.length

                Rectangle {
                    id: segment

                    required property int index
                    readonly property bool selected: index === root.current
                    readonly property real gap: row.divides(index) ? root.dividerWidth : 0

                    x: row.offsetOf(index) + gap
                    width: row.widths[index] - gap
                    height: row.height
                    radius: Theme.radiusSmall
                    color: selected ? Theme.color.accent : area.containsMouse ? Theme.color.hover : "transparent"
                    border.width: activeFocus ? 2 : 0
                    border.color: Theme.color.text
                    activeFocusOnTab: true
                    Accessible.role: Accessible.RadioButton
                    Accessible.name: label.text
                    Accessible.checked: selected
                    Keys.onSpacePressed: root.chosen(segment.index)
                    Keys.onReturnPressed: root.chosen(segment.index)

                    Rectangle {
                        visible: segment.gap > 0
                        x: -Math.ceil(segment.gap / 2)
                        y: segment.height / 5
                        width: 1
                        height: segment.height - 2 * y
                        color: Theme.color.strongLine
                    }
                    TextLabel {
                        id: label

                        anchors.fill: parent
                        text: ViewList.titles[segment.index]
                        horizontalAlignment: Text.AlignHCenter
                        color: segment.selected ? Theme.color.onAccent : Theme.color.dim
                        font.weight: segment.selected ? Font.DemiBold : Font.Normal
                        font.pixelSize: root.textPixels
                    }
                    MouseArea {
                        id: area

                        anchors.fill: parent
                        hoverEnabled: true
                        onClicked: root.chosen(segment.index)
                    }
                }
            }
        }
    }
    FontMetrics {
        id: metrics

        font.family: Theme.sans
        font.pixelSize: root.textPixels
        font.weight: Font.DemiBold
    }
    PushButton {
        id: menuButton

        objectName: "viewMenuButton"
        visible: root.compact
        height: root.height
        text: (ViewList.titles[root.current] ?? "") + " ▾"
        letters: root.textPixels
        hint: qsTr("Choose a view (V)")
        onClicked: menu.popup(menuButton, 0, menuButton.height)
    }
    PopupMenu {
        id: menu

        Repeater {
            model: ViewList.names.length

            MenuEntry {
                id: entry

                required property int index

                text: ViewList.titles[index]
                ticked: index === root.current
                onChosen: root.chosen(entry.index)
            }
        }
    }
}
