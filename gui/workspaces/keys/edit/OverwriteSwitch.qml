// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This switch decides whether an import or a copy overwrites existing keys, and explains the current choice.
import QtQuick
import Raftarium.Theme

Column {
    id: root

    property alias checked: toggle.checked

    spacing: Theme.gapSmall

    Toggle {
        id: toggle
        width: root.width
        text: qsTr("Overwrite existing keys")
    }
    TextLabel {
        width: root.width
        text: toggle.checked ? qsTr("Existing keys with the same names are overwritten and detached from their leases.")
                             : qsTr("Keys that already exist are skipped.")
        color: toggle.checked ? Theme.color.warning : Theme.color.dim
        wrapMode: Text.Wrap
    }
}
