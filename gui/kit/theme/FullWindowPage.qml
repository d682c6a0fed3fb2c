// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FullWindowPage is an opaque page that covers the whole window. It is modal, so the stage's shortcuts are inactive.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

ModalPopup {
    // In Qt 6.4 the overlay may still have an earlier size of the window.
    width: parent?.Window.width ?? 0
    height: parent?.Window.height ?? 0
    dim: false
    closePolicy: T.Popup.NoAutoClose
    background: Rectangle {
        color: Theme.color.window
    }
}
