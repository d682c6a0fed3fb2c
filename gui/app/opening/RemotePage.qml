// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This page asks for the address and credentials of a remote cluster.
import QtQuick
import Raftarium.App
import Raftarium.Files
import Raftarium.Theme

Column {
    id: root

    required property JoinForm form
    readonly property Item first: address
    property bool more: false  // also show the peer settings
    signal accepted()

    function fill(thing: recentItem) {
        form.fill(thing)
        if (form.user.length > 0)
            password.forceActiveFocus()
    }

    spacing: Theme.gap

    TextLabel {
        width: parent.width
        text: qsTr("Raftarium joins the cluster as a non-voting learner and removes the learner when you disconnect. No keys are written unless you allow writes.")
        quiet: true
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
    FormRow {
        width: parent.width
        label: qsTr("Address")
        Field { id: address; width: parent.width; text: root.form.address; placeholderText: "10.0.0.5:2379"; Accessible.name: qsTr("Address"); onTextEdited: root.form.address = text; onAccepted: root.accepted() }
    }
    FormRow {
        width: parent.width
        label: qsTr("User")
        option: "--user"
        Row {
            width: parent.width
            spacing: Theme.gap
            Field { width: (parent.width - parent.spacing) / 2; text: root.form.user; placeholderText: qsTr("optional"); onTextEdited: root.form.user = text; onAccepted: password.forceActiveFocus() }
            Field { id: password; width: (parent.width - parent.spacing) / 2; text: root.form.password; placeholderText: qsTr("password"); echoMode: TextInput.Password; onTextEdited: root.form.password = text; onAccepted: root.accepted() }
        }
    }
    FormRow {
        width: parent.width
        label: qsTr("Trusted CA")
        option: "--cacert"
        PathField { width: parent.width; text: root.form.ca; placeholderText: qsTr("CA file, if using TLS"); onTextChanged: root.form.ca = text; onAccepted: root.accepted() }
    }
    FormRow {
        width: parent.width
        label: qsTr("Client certificate")
        option: "--cert"
        PathField { width: parent.width; text: root.form.certificate; placeholderText: qsTr("optional"); onTextChanged: root.form.certificate = text; onAccepted: root.accepted() }
    }
    FormRow {
        width: parent.width
        label: qsTr("Client key")
        option: "--key"
        PathField { width: parent.width; text: root.form.key; placeholderText: qsTr("file"); onTextChanged: root.form.key = text; onAccepted: root.accepted() }
    }
    Toggle {
        width: parent.width
        text: qsTr("Advanced: peer TLS and peer URL")
        checked: root.more
        onToggled: root.more = checked
    }
    FormRow {
        width: parent.width
        visible: root.more
        label: qsTr("Peer URL")
        option: "--peer-url"
        Field { width: parent.width; text: root.form.peerUrl; placeholderText: qsTr("address where members can reach this machine"); onTextEdited: root.form.peerUrl = text; onAccepted: root.accepted() }
    }
    FormRow {
        width: parent.width
        visible: root.more
        label: qsTr("Peer CA")
        option: "--peer-cacert"
        PathField { width: parent.width; text: root.form.peerCa; placeholderText: qsTr("file"); onTextChanged: root.form.peerCa = text; onAccepted: root.accepted() }
    }
    FormRow {
        width: parent.width
        visible: root.more
        label: qsTr("Certificate and key")
        option: "--peer-cert"
        Row {
            width: parent.width
            spacing: Theme.gap
            PathField { width: (parent.width - parent.spacing) / 2; text: root.form.peerCertificate; placeholderText: qsTr("certificate"); onTextChanged: root.form.peerCertificate = text; onAccepted: root.accepted() }
            PathField { width: (parent.width - parent.spacing) / 2; text: root.form.peerKey; placeholderText: qsTr("key"); onTextChanged: root.form.peerKey = text; onAccepted: root.accepted() }
        }
    }
}
