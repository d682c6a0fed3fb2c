// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LazyLoader creates its item when it is first needed, and then keeps it. Use it for parts that many users never open:
// even a hidden item slows down the start and every change of language, theme or scale.
import QtQuick

Loader {
    property bool needed: false
    property bool complete: false  // until then, a parent that will be hidden may still be visible

    // Returns the item, and creates it if necessary.
    function load(): var {
        active = true
        return item
    }

    active: false
    onNeededChanged: if (needed && complete) active = true
    Component.onCompleted: {
        complete = true
        active = active || needed
    }
}
