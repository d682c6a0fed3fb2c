// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This page asks for the addresses and credentials of a running cluster, and whether to connect to it or to join it.
import QtQuick
import Raftarium.App
import Raftarium.Theme

Column {
    id: root

    required property RemoteForm form
    readonly property Item first: address
    property bool showsPeerSettings: false
    property bool forWriting: false  // asks only for the address and the credentials
    signal accepted()

    // These two functions take a RemoteForm.Input.
    function adviceFor(input: int): string {
        return input === RemoteForm.Address ? qsTr("Check the address and your network or tunnel.")
            : input === RemoteForm.Ca ? qsTr("Check the scheme (http or https) and the TLS files.")
            : input === RemoteForm.Password ? qsTr("Enter the password again.") : ""
    }
    function focusInput(input: int) {
        const field = [address, user, password, keyPrefix, ca.input][input]
        field.forceActiveFocus(Qt.TabFocusReason)
        if (input === RemoteForm.Password)
            password.selectAll()
    }

    spacing: Theme.gap

    Segments {
        width: parent.width
        visible: !root.forWriting
        choices: [qsTr("Connect as a client"), qsTr("Join as a learner")]
        current: root.form.joins ? 1 : 0
        onChosen: index => root.form.joins = index === 1
    }
    TextLabel {
        width: parent.width
        visible: !root.forWriting
        text: qsTr("A client only reads status and keys, while a learner is added to the cluster as a non-voting "
            + "member and also receives the Raft log.")
        quiet: true
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
    FormRow {
        width: parent.width
        label: qsTr("Address")

        Field {
            id: address
            width: parent.width
            text: root.form.address
            placeholderText: "10.0.0.5:2379"
            Accessible.name: qsTr("Address")
            onTextEdited: root.form.address = text
            onAccepted: root.accepted()
            // A suggested address is replaced by what the user types.
            onActiveFocusChanged: if (activeFocus && focusReason === Qt.TabFocusReason) selectAll()
        }
    }
    FormRow {
        width: parent.width
        label: qsTr("User")
        option: "--user"

        Field {
            id: user
            width: (parent.width - Theme.gap) / 2
            text: root.form.user
            placeholderText: qsTr("optional")
            Accessible.name: qsTr("User")
            onTextEdited: root.form.user = text
            onAccepted: length > 0 ? password.forceActiveFocus() : root.accepted()
        }
        Field {
            id: password
            objectName: "remotePassword"
            anchors.right: parent.right
            width: user.width
            text: root.form.password
            placeholderText: qsTr("password")
            echoMode: TextInput.Password
            onTextEdited: root.form.password = text
            onAccepted: root.accepted()
        }
    }
    FormRow {
        width: parent.width
        visible: !root.form.joins && !root.forWriting
        label: qsTr("Key prefix")
        option: "--prefix"

        Field {
            id: keyPrefix
            width: parent.width
            text: root.form.keyPrefix
            placeholderText: qsTr("optional, such as /app/")
            Accessible.name: qsTr("Key prefix")
            onTextEdited: root.form.keyPrefix = text
            onAccepted: root.accepted()
        }
    }
    RemoteFileRow {
        id: ca
        width: parent.width
        label: qsTr("Trusted CA")
        option: "--cacert"
        path: root.form.ca
        placeholderText: qsTr("CA file, if using TLS")
        onEdited: path => root.form.ca = path
        onAccepted: root.accepted()
    }
    RemoteFileRow {
        width: parent.width
        label: qsTr("Client certificate")
        option: "--cert"
        path: root.form.certificate
        placeholderText: qsTr("optional")
        onEdited: path => root.form.certificate = path
        onAccepted: root.accepted()
    }
    RemoteFileRow {
        width: parent.width
        label: qsTr("Client key")
        option: "--key"
        path: root.form.key
        placeholderText: qsTr("file")
        onEdited: path => root.form.key = path
        onAccepted: root.accepted()
    }
    Toggle {
        width: parent.width
        visible: root.form.joins
        text: qsTr("Advanced: peer TLS and peer URL")
        checked: root.showsPeerSettings
        onToggled: root.showsPeerSettings = checked
    }
    Column {
        width: parent.width
        visible: root.form.joins && root.showsPeerSettings
        spacing: Theme.gap

        FormRow {
            width: parent.width
            label: qsTr("Peer URL")
            option: "--peer-url"

            Field {
                width: parent.width
                text: root.form.peerUrl
                placeholderText: qsTr("address where members can reach this machine")
                onTextEdited: root.form.peerUrl = text
                onAccepted: root.accepted()
            }
        }
        RemoteFileRow {
            width: parent.width
            label: qsTr("Peer CA")
            option: "--peer-cacert"
            path: root.form.peerCa
            placeholderText: qsTr("file")
            onEdited: path => root.form.peerCa = path
            onAccepted: root.accepted()
        }
        RemoteFileRow {
            width: parent.width
            label: qsTr("Peer certificate")
            option: "--peer-cert"
            path: root.form.peerCertificate
            placeholderText: qsTr("file")
            onEdited: path => root.form.peerCertificate = path
            onAccepted: root.accepted()
        }
        RemoteFileRow {
            width: parent.width
            label: qsTr("Peer key")
            option: "--peer-key"
            path: root.form.peerKey
            placeholderText: qsTr("file")
            onEdited: path => root.form.peerKey = path
            onAccepted: root.accepted()
        }
    }
}
