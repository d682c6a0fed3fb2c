// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeRange chooses revisions A and B, and an older snapshot.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Raftarium.Files
import Raftarium.Keys
import Raftarium.Theme

RowLayout {
    id: root

    required property ChangeList changes
    readonly property HistorySource store: changes.store
    readonly property bool hasBackup: store.backup.length > 0

    function takeFocus() {
        from.forceActiveFocus()
    }

    component Revision: RevisionField {
        enabled: root.changes.spans.length > 0
        newest: root.store.revision
        font.pixelSize: Theme.smallSize
        onRevisionChanged: reset()
        Keys.onTabPressed: event => {
            if (text !== String(revision))
                accepted()
            event.accepted = false
        }
    }

    spacing: Theme.gap

    SideBadge { side: "A" }
    Revision {
        id: from
        revision: root.changes.a
        onRevisionEntered: revision => root.changes.from = revision
    }
    SideBadge { side: "B" }
    Revision {
        revision: root.changes.b
        onRevisionEntered: revision => root.changes.to = revision
    }
    SmallText {
        Layout.fillWidth: true
        text: root.hasBackup && root.store.task.error.length > 0
            ? qsTr("%1 (not loaded)").arg(root.store.backup) : root.store.backup
        isData: true
        quiet: true
        elide: Text.ElideLeft
        horizontalAlignment: Text.AlignRight
    }
    PushButton {
        small: true
        text: root.hasBackup ? qsTr("Close backup")
            : root.store.hasWal ? qsTr("Add older backup…") : qsTr("Compare with a backup…")
        onClicked: root.hasBackup ? root.store.backup = "" : chooser.ask(root.store.source.session.offline.path)
    }
    PathDialog {
        id: chooser
        title: qsTr("Choose an older snapshot")
        wanted: [PathKind.Snapshot]
        onChosen: path => root.store.backup = path
    }
}
