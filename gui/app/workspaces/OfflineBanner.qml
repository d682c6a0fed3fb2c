// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OfflineBanner shows why the open files could not be read, or may be incomplete.
import QtQuick
import Raftarium.Models
import Raftarium.Widgets

ErrorBox {
    id: root

    required property OfflineSource source
    readonly property bool failed: source.state === OfflineSource.Failed
    property string dismissed
    readonly property bool hasMessage: text.length > 0 && text !== dismissed

    objectName: "offlineBanner"
    text: failed ? source.error : Array.from(source.warnings).join(" ")
    maxLines: 3
    grave: failed
    canRetry: !failed || source.path.length > 0
    retryText: failed ? qsTr("Try again") : qsTr("Dismiss")
    onAgain: {
        if (failed)
            source.resume()
        else
            dismissed = text
    }

    Connections {
        target: root.source

        function onSelected() {
            root.dismissed = ""
        }
    }
}
