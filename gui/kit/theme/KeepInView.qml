// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeepInView scrolls the lists and pages around an item until it is visible, whenever another item is set.
import QtQuick
import Raftarium.Theme

QtObject {
    id: root

    required property Item item  // may be null
    onItemChanged: revealLater()

    readonly property Later after: Later { onDue: root.reveal() }
    function revealLater() { after.ask() }
    function reveal() {
        for (let at = item?.parent ?? null; at; at = at.parent) {
            const view = at as Flickable
            if (!view || item.height > view.height)
                continue
            const top = item.mapToItem(view.contentItem, 0, 0).y - Theme.gap
            const bottom = top + item.height + 2 * Theme.gap
            if (top < view.contentY)
                view.contentY = Math.max(view.originY, top)
            else if (bottom > view.contentY + view.height)
                view.contentY = Math.min(view.originY + view.contentHeight, bottom) - view.height
        }
    }
}
