// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Follows a count at most four times a second. Under load a count changes with every frame: nobody can read that, and
// laying out its text each time is slow.
import QtQuick

Timer {
    id: root

    required property int count
    property int value: 0

    function catchUp() {
        if (value === count)
            return
        value = count
        restart()
    }

    interval: 250
    onCountChanged: if (!running) catchUp()
    onTriggered: catchUp()
    Component.onCompleted: value = count
}
