// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StepHeading shows the number and the title of a recovery step.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

SmallText {
    id: root

    required property int number

    leftPadding: badge.width + Theme.gap
    height: Math.max(implicitHeight, badge.height)
    wrapMode: Text.Wrap
    font.weight: Font.DemiBold
    Accessible.role: Accessible.Heading
    Accessible.name: text

    Rectangle {
        id: badge
        width: Math.round(1.5 * Theme.smallSize)
        height: width
        radius: width / 2
        color: Theme.color.line

        SmallText {
            anchors.centerIn: parent
            text: root.number
            isData: true
            font.weight: Font.DemiBold
            Accessible.ignored: true
        }
    }
}
