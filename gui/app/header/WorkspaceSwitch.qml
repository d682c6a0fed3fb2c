// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WorkspaceSwitch chooses the Cluster, Keys or WAL workspace. Its labels do not affect its size, so it never moves.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme
import Raftarium.Widgets

Rectangle {
    id: root

    required property Command command  // its keys are in the order of the segments
    property int current
    property bool postMortem: false
    property bool compact: false
    readonly property var names: ["cluster", "keys", "wal"]
    readonly property var titles: [postMortem ? qsTr("Post-mortem") : qsTr("Cluster"), qsTr("Keys"), qsTr("WAL")]

    implicitWidth: row.width + 2 * row.x
    implicitHeight: Theme.controlHeight + 2
    radius: Theme.radiusSmall + 2
    color: Theme.color.sunken
    border.width: 1
    border.color: Theme.color.strongLine
    Accessible.role: Accessible.PageTabList
    Accessible.name: qsTr("Workspace")

    Row {
        id: row
        x: 3
        y: 3

        Repeater {
            model: root.names.length

            T.AbstractButton {
                id: segment

                required property int index
                readonly property bool selected: index === root.current

                objectName: `workspace-${root.names[index]}`
                width: Math.round(Theme.bodySize * (index === 0 ? (root.compact ? 5.6 : 6.8) : root.compact ? 3.2 : 4))
                height: root.height - 2 * row.y
                text: root.titles[index]
                hoverEnabled: true
                focusPolicy: Qt.TabFocus
                Accessible.role: Accessible.PageTab
                Accessible.name: text
                Accessible.selected: selected
                Keys.onReturnPressed: clicked()
                onClicked: root.command.trigger(root.command.keys[index])

                background: Rectangle {
                    radius: Theme.radiusSmall
                    color: segment.selected ? Theme.color.accent : segment.hovered ? Theme.color.hover : "transparent"
                    border.width: segment.visualFocus ? 2 : 0
                    border.color: Theme.color.text
                }
                contentItem: TextLabel {
                    text: segment.text
                    horizontalAlignment: Text.AlignHCenter
                    leftPadding: Theme.gapSmall
                    rightPadding: Theme.gapSmall
                    fontSizeMode: Text.HorizontalFit
                    minimumPixelSize: 9
                    color: segment.selected ? Theme.color.onAccent : Theme.color.dim
                    font.weight: segment.selected ? Font.DemiBold : Font.Normal
                }

                Hint {
                    text: root.command.keys[segment.index]
                    isData: true
                    shown: segment.hovered
                }
            }
        }
    }
}
