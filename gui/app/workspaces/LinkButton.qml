// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LinkButton is one cross-link in the strip under a workspace. It is dashed if it leads nowhere.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.AbstractButton {
    id: root

    property string value
    property string hint
    property bool dashed: false
    property bool current: false  // the workspace shows this item
    property bool compact: false  // only the current link shows its value
    readonly property string valueText: current || !compact ? value : ""

    implicitWidth: Math.ceil(label.implicitWidth + (valueText.length > 0 ? number.implicitWidth + row.spacing : 0))
                   + 22 * Theme.u
    implicitHeight: Theme.controlHeight * 0.82
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.role: Accessible.Link
    Accessible.name: `${text} ${value}`
    Accessible.description: hint
    Keys.onReturnPressed: clicked()

    background: Rectangle {
        radius: height / 2
        color: root.current ? Theme.color.accent : root.hovered && !root.dashed ? Theme.color.hover : "transparent"
        border.width: root.visualFocus ? 2 : root.dashed ? 0 : 1
        border.color: root.visualFocus ? Theme.color.text : Theme.color.accent

        DashedFrame {
            anchors.fill: parent
            visible: root.dashed && !root.current
            radius: height / 2
            color: Theme.color.strongLine
        }
    }

    Row {
        id: row
        anchors.centerIn: parent
        spacing: 6 * Theme.u

        TextLabel {
            id: label
            anchors.verticalCenter: parent.verticalCenter
            text: root.text
            color: root.current ? Theme.color.onAccent : Theme.color.dim
            font.pixelSize: Theme.smallSize
            font.weight: root.current ? Font.DemiBold : Font.Normal
        }
        TextLabel {
            id: number
            anchors.verticalCenter: parent.verticalCenter
            visible: text.length > 0
            text: root.valueText
            isData: true
            color: root.current ? Theme.color.onAccent : root.dashed ? Theme.color.dim : Theme.color.text
            font.pixelSize: Theme.smallSize
            font.weight: root.current ? Font.DemiBold : Font.Medium
        }
    }
    Hint {
        text: root.hint
        shown: (root.hovered || root.visualFocus) && root.hint.length > 0
    }
}
