// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One of the two cards of the inspector: its tabs, and under them the place of a panel.
import QtQuick
import Raftarium.App
import Raftarium.Theme

Card {
    id: root

    property var titles: []
    property int tab: 0
    property bool canSplit: false
    property bool split: false
    readonly property real bodyY: strip.height + Theme.gap * 1.5
    readonly property bool stepping: (strip.item as TabStrip)?.moving ?? false
    signal chosen(int tab)
    signal besideAsked()
    signal entered()  // by the pointer

    clip: true

    HoverHandler { onHoveredChanged: if (hovered) root.entered() }
    // qmllint disable unqualified
    LazyLoader {
        id: strip
        width: root.width
        needed: root.visible
        sourceComponent: TabStrip {
            titles: root.titles
            current: root.tab
            canSplit: root.canSplit
            split: root.split
            onChosen: tab => root.chosen(tab)
            onBesideAsked: root.besideAsked()
        }
    }
    // qmllint enable unqualified
}
