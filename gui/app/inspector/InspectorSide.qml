// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One of the two cards of the inspector: its tabs, and under them the place of a panel.
import QtQuick
import Raftarium.Theme

Card {
    id: root

    property alias titles: strip.titles
    property alias tab: strip.current
    property alias canSplit: strip.canSplit
    property alias split: strip.split
    readonly property real bodyY: strip.height + Theme.gap * 1.5
    signal chosen(int tab)
    signal besideAsked()
    signal entered()  // by the pointer

    clip: true

    HoverHandler { onHoveredChanged: if (hovered) root.entered() }
    TabStrip {
        id: strip
        width: root.width
        onChosen: tab => root.chosen(tab)
        onBesideAsked: root.besideAsked()
    }
}
