// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyBrowser connects the models that the Keys panel and the Keys workspace show, all at one "as of" revision.
import QtQuick
import Raftarium.Keys
import Raftarium.Models

QtObject {
    id: root

    required property Session session
    required property bool active
    property string searchText
    property int searchScope: KeyTree.Anywhere
    property bool detailed: false  // for the workspace, which has room to open branches and to compare versions

    // The revision at which everything is shown; 0 for the latest. It follows the playhead until the user pins one.
    readonly property real asOf: pinned ? source.pinnedRevision
        : source.recorded || !source.offline && session.player.past && session.summary.hasRevision
        ? Math.max(1, session.summary.revision) : 0
    readonly property bool pinned: source.pinnedRevision > 0
    readonly property real newest: source.offline ? source.offlineRevision
                                                  : Math.max(session.summary.newestRevision, treeRevision)
    readonly property real compacted: Math.max(1, source.compactRevision, history.compactRevision, tree.compactRevision)
    property bool walUnread: false  // it may have any compacted revision
    readonly property real oldest: walUnread ? 1 : source.hasRecovered ? source.recoveredFrom : compacted
    readonly property bool beforeCompaction: asOf > 0 && asOf < compacted
    property real treeRevision: 0  // the newest revision that the tree has shown
    signal revealed(row: int)

    readonly property KeySource source: KeySource {
        session: root.session
        onReplaced: root.treeRevision = 0
    }
    readonly property KeyTree tree: KeyTree {
        source: root.source
        active: root.active
        revision: root.asOf
        typed: root.searchText
        where: root.searchScope
        opensMainBranch: root.detailed
        showsValues: !root.detailed
        // The latest revision goes down if a forced new cluster has lost writes.
        onStateChanged: root.treeRevision = revision === 0 && shownRevision > 0 ? shownRevision
            : Math.max(root.treeRevision, shownRevision)
        onRevealed: row => root.revealed(row)
    }
    readonly property KeyHistory history: KeyHistory {
        source: root.source
        active: root.active
        asOf: root.asOf
        allowedFrom: root.tree.searchedFrom
        comparesWithPrevious: root.detailed
        onKeyChanged: root.tree.reveal(key)
    }
    readonly property KeyActs acts: KeyActs {
        source: root.source
    }

    // Pass 0 to follow the latest revision again.
    function pin(revision: real) {
        source.pinnedRevision = revision >= newest ? 0 : revision
        history.followAsOf()
        if (detailed && history.b > 0)
            session.selection.selectRevision(history.b, 0)  // the cross-links lead to the version on screen
    }

    onNewestChanged: history.refreshSoon()
    onTreeRevisionChanged: history.refreshSoon()  // the node that is read can apply a write after the others
}
