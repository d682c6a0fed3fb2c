// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OlderVersionsButton extends the search of a key's history, and says what that costs the cluster.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

PushButton {
    required property KeyHistory history

    small: true
    enabled: !history.searching
    text: history.searching ? qsTr("Searching…") : qsTr("Load older versions")
    hint: history.source.remote ? qsTr("etcd delays writes while it scans its history.") : ""
    onClicked: history.loadOlder()
}
