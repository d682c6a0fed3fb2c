// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Six lights: Raft's five safety properties, and behind the line what clients may expect. A click opens what was checked
// and, of a broken one, the evidence.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

T.AbstractButton {
    id: root

    objectName: "lights"
    required property Session session
    readonly property Invariants invariants: session.invariants
    property bool named: true  // there is room for the words beside the lights
    signal saveAsked()

    implicitWidth: row.implicitWidth + 2 * Theme.gap
    implicitHeight: Theme.controlHeight
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.role: Accessible.Button
    Accessible.name: qsTr("Safety checks: %1").arg(word.text)
    onClicked: sheet.opened ? sheet.close() : sheet.open()

    background: Rectangle {
        radius: height / 2
        color: root.hovered || sheet.opened ? Theme.color.hover : "transparent"
        border.width: root.visualFocus ? 2 : 0
        border.color: Theme.color.accent
    }
    contentItem: Item {
        Row {
            id: row
            anchors.centerIn: parent
            spacing: 5 * Theme.u
            Repeater {
                model: root.invariants
                Row {
                    id: cell
                    required property int index
                    required property int state
                    required property string name
                    spacing: 5 * Theme.u
                    Rectangle {
                        visible: cell.index === 5
                        anchors.verticalCenter: parent.verticalCenter
                        width: 1
                        height: light.height
                        color: Theme.color.strongLine
                    }
                    Light {
                        id: light
                        state: cell.state
                        HoverHandler { id: hover }
                        Hint {
                            shown: hover.hovered && !sheet.opened
                            text: cell.state === Invariants.NotChecked ? qsTr("%1 (not checked)").arg(cell.name)
                                                                       : cell.name
                        }
                    }
                }
            }
            TextLabel {
                id: word
                anchors.verticalCenter: parent.verticalCenter
                visible: root.named
                leftPadding: Theme.gapSmall
                text: root.invariants.verdict
                color: root.invariants.isBroken ? Theme.color.danger : root.invariants.allKept ? Theme.color.accent : Theme.color.dim
                // The usual verdicts all take the same width.
                width: Math.max(implicitWidth, longest.advanceWidth + leftPadding)
                TextMetrics { id: longest; font: word.font; text: qsTr("checking") }
            }
        }
    }

    LightsSheet {
        id: sheet
        x: root.width - width
        y: root.height + Theme.gapSmall
        invariants: root.invariants
        onSaveAsked: root.saveAsked()
    }
    Connections {
        target: root.invariants
        function onJustBroken() { sheet.open() }
    }
}
