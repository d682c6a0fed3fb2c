// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item shows why a draft was not written. After a conflict, it lets the user overwrite the key.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Column {
    id: root

    required property KeyDraft draft
    property bool available: true
    signal confirmed()

    visible: draft.refusal.length > 0
    spacing: Theme.gapSmall

    TextLabel {
        width: parent.width
        text: root.draft.refusal
        color: Theme.color.danger
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    PushButton {
        visible: root.draft.conflict >= 0
        text: root.draft.conflict > 0 ? qsTr("Overwrite revision %1").arg(String(root.draft.conflict))
                                      : qsTr("Create it again")
        danger: true
        enabled: root.available
        onClicked: root.confirmed()
    }
}
