// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TermHistory shows the terms along the log index, with each term's leader as far as the recorded votes prove it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.PostMortem
import Raftarium.Theme

ReportCard {
    id: root

    // Every term gets the minimum width, and the terms share the rest in proportion to their entries.
    readonly property reportTermRow totals: postMortem.termTotals
    readonly property real em: Theme.smallSize * (compact ? 1 : 1.2)
    readonly property real gapsWidth: (postMortem.terms.count - 1) * list.spacing
    readonly property real spareWidth: Math.max(0, list.width - gapsWidth - totals.widthMin * em)

    function takeFocus() {
        list.forceActiveFocus(Qt.TabFocusReason)
    }

    title: qsTr("Term history")
    remark: compact ? "" : qsTr("Rebuilt from the entries and votes in the WALs. Short terms are widened.")
    implicitHeight: list.y + list.height

    ListView {
        id: list
        cacheBuffer: 0  // see WatchesPanel
        objectName: "terms"
        x: root.inset + (root.compact ? root.titleWidth + 1.5 * Theme.gap : 0)
        y: root.compact ? 5 * Theme.u : root.headingHeight
        width: root.width - root.inset - x
        height: Math.round(Theme.smallSize * (root.compact ? 1.6 : 4.5)) + (root.compact ? 5 : 7) * Theme.u
        orientation: ListView.Horizontal
        spacing: 3 * Theme.u
        clip: true
        boundsBehavior: Flickable.StopAtBounds
        interactive: contentWidth > width + 1
        keyNavigationEnabled: true
        highlightMoveDuration: 0
        model: root.postMortem.terms
        activeFocusOnTab: true
        Accessible.role: Accessible.List
        Accessible.name: root.title
        onCountChanged: currentIndex = count - 1
        Keys.onShortcutOverride: event => {
            event.accepted = event.modifiers === Qt.NoModifier && [Qt.Key_Left, Qt.Key_Right].includes(event.key)
        }
        C.ScrollBar.horizontal: ThinScrollBar {
            visible: list.interactive
            padding: 0
        }

        delegate: TermSegment {
            width: root.em * row.widthMin + root.spareWidth * row.entryCount / Math.max(1, root.totals.entryCount)
            height: list.height - 5 * Theme.u
            compact: root.compact
            focused: ListView.isCurrentItem && list.activeFocus
        }
    }
}
