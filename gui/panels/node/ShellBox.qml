// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A shell whose etcdctl and raftariumctl talk to the member, and what the member itself printed.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property Session session
    required property ProcessView process
    readonly property var variables: process.variables
    property bool outputShown: false

    spacing: Theme.gap

    Flow {
        width: parent.width
        spacing: Theme.gap
        WriteButton {  // etcdctl in a shell cannot be made read-only
            session: root.session
            primary: root.process.canOpenTerminal
            text: qsTr("Open terminal")
            purpose: root.process.canOpenTerminal ? "" : qsTr("No terminal can be opened here, so this button copies the shell command instead")
            onClicked: root.process.openTerminal()
        }
        PushButton {
            text: qsTr("Copy command")
            hint: qsTr("Copy the command that connects a shell to this node")
            onClicked: root.session.actions.copy(root.process.setup)
        }
        PushButton {
            text: qsTr("Output")
            hint: qsTr("Show this node’s output since it was last started")
            checkable: true
            checked: root.outputShown
            onToggled: root.outputShown = checked
        }
    }
    Rectangle {
        width: parent.width
        height: box.height + 2 * Theme.gap
        radius: Theme.radiusSmall
        color: Theme.color.sunken
        Column {
            id: box
            x: Theme.gap
            y: Theme.gap
            width: parent.width - 2 * x
            spacing: Theme.gapSmall
            TextLabel {
                width: parent.width
                text: root.outputShown ? root.process.output.length > 0 ? qsTr("Output since the node was last started") : qsTr("No output since the node was last started.")
                                       : qsTr("The shell gets these settings")
                quiet: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
            }
            TextLabel {
                width: parent.width
                visible: !root.outputShown
                text: root.variables.join("\n")
                isData: true
                fixed: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
                Accessible.name: text
            }
            C.ScrollView {
                id: pages
                visible: root.outputShown && root.process.output.length > 0
                width: parent.width
                height: Math.min(implicitHeight, 16 * Theme.bodySize)
                C.TextArea {
                    id: output
                    readOnly: true
                    selectByMouse: true
                    padding: 0
                    text: root.process.output
                    wrapMode: TextEdit.WrapAnywhere
                    textFormat: TextEdit.PlainText
                    color: Theme.color.text
                    selectionColor: Theme.color.accent
                    selectedTextColor: Theme.color.onAccent
                    font.family: Theme.mono
                    font.preferShaping: false
                    font.pixelSize: Theme.smallSize
                    background: null
                    Accessible.name: qsTr("Node output")
                    onTextChanged: cursorPosition = length  // the newest is in view
                }
            }
        }
    }
}
