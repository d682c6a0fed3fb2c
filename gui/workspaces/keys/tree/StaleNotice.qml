// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StaleNotice warns that the keys come from a node that may have missed the latest writes.
import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme

TextLabel {
    required property KeyBrowser browser

    visible: browser.session.phase === Session.Live && browser.asOf === 0 && browser.tree.shownRevision > 1
        && browser.session.summary.lacksQuorum
    text: qsTr("No leader has a quorum, so the keys may be stale.")
    color: Theme.color.warning
    wrapMode: Text.Wrap
    font.pixelSize: Theme.smallSize
}
