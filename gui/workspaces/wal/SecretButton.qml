// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SecretButton shows or hides the data of a Kubernetes Secret in the selected record.
import QtQuick
import Raftarium.Wal

WalButton {
    required property RecordBytes bytes

    visible: bytes.hasSecrets
    text: bytes.revealed ? qsTr("Hide the Secret’s data") : qsTr("Show the Secret’s data")
    onClicked: bytes.revealed = !bytes.revealed
}
