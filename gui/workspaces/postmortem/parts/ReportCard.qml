// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ReportCard is a pane of the post-mortem workspace, with a heading and a remark next to the heading.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

FocusScope {
    id: root

    required property PostMortem postMortem
    required property bool compact
    property string title
    property string remark
    property color remarkColor: Theme.color.dim
    property real remarkMargin: 0  // keeps the right end of the heading free
    readonly property real inset: 14 * Theme.u
    readonly property real innerWidth: width - 2 * inset
    readonly property real headingHeight: Math.round(Theme.smallSize * (compact ? 1.9 : 2.5))
    readonly property real titleWidth: heading.width

    Accessible.role: Accessible.Pane
    Accessible.name: title

    Card {
        anchors.fill: parent
    }
    TextLabel {
        id: heading
        x: root.inset
        y: 3 * Theme.u
        height: root.headingHeight - y
        text: root.title
        font.pixelSize: Theme.smallSize + 1
        font.weight: Font.DemiBold
        Accessible.role: Accessible.Heading
        Accessible.name: text
    }
    SmallText {
        x: heading.x + heading.width + Theme.gap
        anchors.baseline: heading.baseline
        width: root.width - root.inset - root.remarkMargin - x
        text: root.remark
        color: root.remarkColor
    }
}
