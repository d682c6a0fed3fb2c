// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PathChanges lists the fields that differ between versions A and B, by path.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Theme

ListView {
    id: root

    required property ValueLines lines

    cacheBuffer: 0
    clip: true
    spacing: Theme.gapSmall
    model: lines.paths
    boundsBehavior: Flickable.StopAtBounds
    C.ScrollBar.vertical: ThinScrollBar { overlay: true }

    component Part: TextLabel {
        required property real room
        visible: text.length > 0
        width: Math.min(implicitWidth, room)
        isData: true
        fixed: true
        font.pixelSize: Theme.smallSize
    }
    delegate: Flow {
        id: change

        required property string sign
        required property string path
        required property string before
        required property string after

        width: root.width
        spacing: Theme.gapSmall

        Part {
            room: change.width
            text: change.path
            elide: Text.ElideMiddle
        }
        Part {
            room: change.width
            text: change.before
            color: Theme.color.danger
        }
        Part {
            room: change.width
            text: change.sign === "+" ? "+" : change.sign === "-" ? "−" : "→"
            quiet: true
        }
        Part {
            room: change.width
            text: change.after
            color: Theme.color.accent
        }
    }
}
