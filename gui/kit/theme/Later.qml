// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Is due once the event loop is free, once however often it was asked for: when all that changes now has changed.
import QtQuick

QtObject {
    id: root

    signal due()
    function ask() {
        Qt.callLater(call)  // qmllint disable type
    }
    function call() { root?.due() }
}
