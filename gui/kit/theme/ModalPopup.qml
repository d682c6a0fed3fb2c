// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ModalPopup is the base of every dialog and page that takes the keyboard. It is centered in the window.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.Popup {
    property string title  // a screen reader says this when the popup opens

    parent: T.Overlay.overlay
    // In Qt 6.4, the overlay may still have the window's previous size.
    x: Math.round(((parent?.Window.width ?? 0) - width) / 2)
    y: Math.round(((parent?.Window.height ?? 0) - height) / 2)
    modal: true
    focus: true
    // Only an item has accessible properties. This one has the role of a dialog.
    onAboutToShow: contentItem.parent.Accessible.name = Qt.binding(() => title)

    T.Overlay.modal: Rectangle { color: Theme.color.scrim }
}
