// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberSwitch chooses whose WAL is shown. If the names don't fit side by side, it opens a menu instead.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme
import Raftarium.Wal

Rectangle {
    id: root

    required property var names
    required property int current
    property string leader
    readonly property bool fits: names.length > 0 && width / names.length >= Math.min(70 * Theme.u, longest)
    readonly property real longest: Math.max(...names.map(name => name.length)) * 0.6 * Theme.smallSize + 26 * Theme.u

    signal chosen(int index)

    implicitHeight: 30 * Theme.u
    radius: Theme.radiusSmall + 2
    color: Theme.color.sunken
    border.color: Theme.color.line

    Row {
        id: buttons
        anchors.fill: parent
        anchors.margins: 3 * Theme.u

        Repeater {
            model: root.fits ? root.names : []

            T.Button {
                id: button
                required property int index
                required property string modelData
                readonly property bool isData: true
                readonly property bool selected: index === root.current

                width: buttons.width / root.names.length
                height: buttons.height
                text: modelData
                focusPolicy: Qt.TabFocus
                hoverEnabled: true
                Accessible.role: Accessible.RadioButton
                Accessible.checked: selected
                onClicked: root.chosen(index)
                background: Rectangle {
                    radius: Theme.radiusSmall
                    color: button.selected ? Theme.color.selection : button.hovered ? Theme.color.hover : "transparent"
                    border.width: button.visualFocus ? 2 : button.selected ? 1 : 0
                    border.color: Theme.color.accent
                }

                Row {
                    anchors.centerIn: parent
                    spacing: Theme.gapSmall

                    LeaderCrown {
                        anchors.verticalCenter: parent.verticalCenter
                        width: 12 * Theme.u
                        height: 10 * Theme.u
                        visible: button.modelData === root.leader
                    }
                    SmallText {
                        width: Math.min(implicitWidth, button.width - x - Theme.gapSmall)
                        text: button.modelData
                        isData: true
                        quiet: !button.selected
                        elide: Text.ElideMiddle
                        font.weight: button.selected ? Font.DemiBold : Font.Normal
                    }
                }
            }
        }
    }
    ChoiceButton {
        anchors.fill: parent
        visible: !root.fits
        names: root.names
        current: root.current
        onChosen: index => root.chosen(index)
    }
}
