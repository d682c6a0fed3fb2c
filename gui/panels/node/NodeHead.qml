// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who it is, what it does, since when; and what can be done to it.
import QtQuick
import Raftarium.Glyphs
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Stage
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property NodeView view
    readonly property bool down: view.process === NodeProcess.Stopped || view.process === NodeProcess.Starting

    implicitHeight: Math.max(sign.height, words.height)

    MemberSign {
        id: sign
        width: 44 * Theme.u
        height: width
        role: root.view.role
        process: root.view.process
        term: root.view.term
        known: root.view.known
    }
    TextLabel {
        id: nameLabel
        anchors { left: sign.right; leftMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: root.view.name
        isData: true
        font.pixelSize: Theme.headingSize
        font.weight: Font.Bold
        Accessible.role: Accessible.Heading
        Accessible.name: text
    }
    Column {
        id: words
        anchors { left: nameLabel.right; right: actButton.visible ? actButton.left : parent.right; leftMargin: Theme.gapLarge; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        TextLabel {
            width: parent.width
            text: root.view.roleLine
            font.weight: Font.Medium
            wrapMode: Text.Wrap
        }
        TextLabel {
            width: parent.width
            visible: text.length > 0
            text: root.view.since.length > 0 ? qsTr("since %1").arg(root.view.since) : ""
            quiet: true
            wrapMode: Text.Wrap
            font.pixelSize: Theme.smallSize
        }
        TextLabel {  // how it ended, and its own last words
            width: parent.width
            visible: root.down && text.length > 0
            text: root.view.processText
            isData: true
            color: Theme.color.danger
            font.pixelSize: Theme.smallSize
            wrapMode: Text.Wrap
            maximumLineCount: 4
        }
    }
    PushButton {
        id: actButton
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        visible: root.session.controllable && root.view.process !== NodeProcess.Unreachable
        text: qsTr("Actions ▾")
        Accessible.name: qsTr("Actions for %1").arg(root.view.name)
        onClicked: {
            const links = root.view.links()
            menu.node = ""  // so that its entries are checked again
            menu.process = root.view.process
            menu.role = root.view.role
            menu.line = root.view.roleLine
            menu.cutOff = links.cutOff
            menu.faulty = links.faulty
            menu.node = root.view.name
            menu.popup(actButton, actButton.width - menu.width, actButton.height + Theme.gapSmall)
        }
    }
    ClusterCapabilities {
        id: can
        session: root.session
        active: root.visible
    }
    NodeMenu {
        id: menu
        session: root.session
        hasLinkFaults: can.linkFaults
        hasDiskFaults: can.selectedDiskFaults
        onWipeAsked: node => questions.askWipe(node)
        onRemoveAsked: node => questions.askRemove(node)
    }
    MemberQuestions { id: questions; session: root.session }
}
