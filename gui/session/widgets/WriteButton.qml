// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button changes the cluster. On a read-only connection it is disabled, and its tooltip says why.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

PushButton {
    required property Session session
    property bool available: true  // use this instead of `enabled`
    property string purpose  // use this instead of `hint`

    enabled: available && !session.api.readOnly
    hint: session.api.readOnly ? qsTr("This connection is read-only. You can allow writes from the menu.") : purpose
}
