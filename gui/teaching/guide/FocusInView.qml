// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What has the focus is seen: the lists and pages around it scroll until it is.
import QtQuick
import Raftarium.Theme

QtObject {
    id: root

    required property Item focused  // activeFocusItem of the window
    onFocusedChanged: after.ask()

    readonly property Later after: Later { onDue: root.reveal() }
    function reveal() {
        for (let at = focused?.parent ?? null; at; at = at.parent) {
            const view = at as Flickable
            if (!view || focused.height > view.height)
                continue
            const top = focused.mapToItem(view.contentItem, 0, 0).y - Theme.gap
            const bottom = top + focused.height + 2 * Theme.gap
            if (top < view.contentY)
                view.contentY = Math.max(view.originY, top)
            else if (bottom > view.contentY + view.height)
                view.contentY = Math.min(view.originY + view.contentHeight, bottom) - view.height
        }
    }
}
