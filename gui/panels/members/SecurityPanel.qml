// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Security tab: what a client must show, and whose certificate is good until when.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    property int opened: -1  // the certificate whose details are shown
    readonly property var flags: view.flags

    SecurityView { id: view; session: root.session; active: root.visible }

    EmptyState {
        anchors.centerIn: parent
        visible: root.session.phase !== Session.Live
        title: root.session.phase === Session.Replay ? qsTr("This is a recording") : qsTr("No cluster is open")
        text: root.session.phase === Session.Replay ? qsTr("Recordings do not include certificates. Open a cluster to view its security settings.")
                                                    : qsTr("Open a cluster to view its security settings.")
    }
    ErrorBox {
        width: parent.width
        visible: root.session.phase === Session.Live && view.error.length > 0
        text: qsTr("The cluster’s files cannot be read.")
        server: view.error
        onAgain: view.readAgain()
    }
    LoadingRows { width: parent.width; visible: root.session.phase === Session.Live && !view.loaded }
    PanelScroll {
        anchors.fill: parent
        visible: root.session.phase === Session.Live && view.loaded && view.error.length === 0

        Column {
            width: parent.width
            spacing: Theme.gapSmall
            Row {
                spacing: Theme.gap
                Rectangle {
                    anchors.verticalCenter: parent.verticalCenter
                    width: 24 * Theme.u
                    height: width
                    radius: width / 2
                    color: view.tls ? Theme.color.accent : "transparent"
                    border.width: 2 * Theme.u
                    border.color: view.tls ? Theme.color.accent : Theme.color.warning
                    TextLabel {
                        anchors.centerIn: parent
                        text: view.tls ? "✓" : "!"
                        isData: true  // a sign
                        color: view.tls ? Theme.color.onAccent : Theme.color.warning
                        font.weight: Font.Bold
                    }
                }
                TextLabel { text: users.checked && !view.tls ? qsTr("Authentication is enabled") : view.title; font.pixelSize: Theme.titleSize; font.weight: Font.DemiBold }
            }
            TextLabel {
                width: parent.width
                text: users.checked && !view.tls ? qsTr("Clients sign in with a user name and password. Without TLS, anyone who captures the traffic can read these credentials.") : view.text
                quiet: true
                wrapMode: Text.Wrap
            }
        }

        Column {
            width: parent.width
            visible: view.certificates.length > 0
            TableHead {
                id: head
                width: parent.width
                columns: [{title: qsTr("Certificate"), width: 128}, {title: qsTr("Issued by"), from: 370}, {title: qsTr("Valid until"), width: 100, right: true}, {title: "", width: 20}]
            }
            Repeater {
                model: view.certificates.length
                CertificateRow {
                    required property int index
                    width: parent.width
                    session: root.session
                    shown: view.certificates[index] ?? {}
                    places: head.places
                    open: root.opened === index
                    onToggled: root.opened = open ? -1 : index
                }
            }
        }

        UsersSection { id: users; width: parent.width; session: root.session; active: root.visible }
        Column {
            width: parent.width
            visible: !view.remote
            spacing: Theme.gapSmall

            SectionTitle { text: qsTr("Node flags") }
            TextLabel {
                width: parent.width
                visible: view.flags.length === 0
                text: qsTr("No TLS flags are set.")
            }
            TextLabel {
                width: parent.width
                visible: view.flags.length > 0
                text: root.flags.join("\n")
                isData: true
                fixed: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
                Accessible.name: text
            }
        }
        Column {
            width: parent.width
            visible: !view.remote
            spacing: Theme.gapSmall

            SectionTitle { text: qsTr("Peer connections") }
            TextLabel { width: parent.width; text: view.peerTls ? qsTr("Nodes connect to each other over TLS.") : qsTr("Nodes connect to each other without TLS. Their traffic stays on this machine."); wrapMode: Text.Wrap }
        }
        Column {
            width: parent.width
            spacing: Theme.gap
            visible: !view.tls && !view.remote
            SectionTitle { text: qsTr("New cluster with mutual TLS") }
            CommandBox { width: parent.width; command: view.secureCommand }
        }
    }
}
