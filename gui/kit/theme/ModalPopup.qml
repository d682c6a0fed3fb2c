// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ModalPopup is the base of every dialog and page that takes the keyboard. It is centered in the window.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.Popup {
    id: root

    property string title  // a screen reader says this when the popup opens
    // Something that appears behind the popup may take the focus. It gets the focus back when the popup closes.
    property Item displaced: null
    readonly property Later focusCheck: Later {
        onDue: {
            if (!root.opened || !root.isFocusBehind())
                return
            root.displaced = root.parent.Window.activeFocusItem
            root.forceActiveFocus()
        }
    }

    function isFocusBehind(): bool {
        const focused = parent.Window.activeFocusItem
        let item = focused
        while (item && item !== parent)  // the overlay, which holds all popups
            item = item.parent
        return focused !== null && !item
    }

    parent: T.Overlay.overlay
    // In Qt 6.4, the overlay may still have the window's previous size.
    x: Math.round(((parent?.Window.width ?? 0) - width) / 2)
    y: Math.round(((parent?.Window.height ?? 0) - height) / 2)
    modal: true
    focus: true
    onActiveFocusChanged: if (!activeFocus && opened) focusCheck.ask()
    onClosed: {
        if (displaced?.visible && isFocusBehind())
            displaced.forceActiveFocus()
        displaced = null
    }
    // Only an item has accessible properties. This one has the role of a dialog.
    onAboutToShow: contentItem.parent.Accessible.name = Qt.binding(() => title)

    T.Overlay.modal: Rectangle { color: Theme.color.scrim }
}
