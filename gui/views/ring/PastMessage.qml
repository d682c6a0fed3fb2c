// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import Raftarium.Stage
import Raftarium.Theme

PastMessageItem {
    id: root

    Rectangle {  // in the stage's colour, so that no link runs through the text
        x: root.textPlace.x - Theme.gapSmall
        y: root.textPlace.y
        width: root.textPlace.width + 2 * Theme.gapSmall
        height: root.textPlace.height
        visible: root.text.length > 0
        radius: Theme.radiusSmall
        color: Theme.color.stage
        TextLabel { x: Theme.gapSmall; width: root.textPlace.width; text: root.text; color: Theme.color.accent }
    }
}
