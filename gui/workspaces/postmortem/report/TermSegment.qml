// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TermSegment is one term in the term history. If it is compact, the details appear only on hover or focus.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

Item {
    id: root

    required property reportTermRow row
    required property bool compact
    property bool focused: false
    readonly property color ink: row.entryCount > 0 ? Theme.termText(row.term) : Theme.color.text
    readonly property string leader: row.leader.length > 0 ? row.leader : row.term > 1 ? qsTr("leader unknown") : ""
    readonly property real inset: Theme.gap
    readonly property real markWidth: 10 * Theme.smallSize

    function markX(index: int): real {
        return index < row.logEnds.length ? width * row.logEnds[index].position : width
    }
    function details(): string {
        const lines = [row.leader.length > 0 ? qsTr("Leader: %1").arg(row.leader) : leader, row.entries, row.votes]
        for (let i = 0; i < row.logEnds.length; ++i)
            lines.push(qsTr("Index %1: %2").arg(row.logEnds[i].entry).arg(row.logEnds[i].text))
        return lines.filter(line => line.length > 0).join("\n")
    }

    Accessible.role: Accessible.ListItem
    Accessible.name: row.title
    Accessible.description: details()

    Rectangle {
        id: bar
        width: root.width
        height: Math.round(Theme.smallSize * (root.compact ? 1.6 : 1.8))
        radius: 5 * Theme.u
        color: root.row.entryCount > 0 ? Theme.termFill(root.row.term) : "transparent"
        border.width: root.focused ? 2 * Theme.u : 1
        border.color: root.focused ? Theme.color.text : Theme.termEdge(root.row.term)
    }
    SmallText {
        id: title
        x: root.inset
        height: bar.height
        text: root.row.title
        color: root.ink
        font.weight: Font.DemiBold
    }
    ReportIcon {
        id: crown
        x: title.x + title.width + Theme.gap
        anchors.verticalCenter: bar.verticalCenter
        visible: root.row.leader.length > 0
        kind: ReportIcon.Crown
        color: root.ink
    }
    SmallText {
        id: leaderName
        x: crown.x + (crown.visible ? crown.width + Theme.gapSmall : 0)
        width: Math.min(implicitWidth, root.width - x - Theme.gapSmall)
        height: bar.height
        text: root.leader
        isData: crown.visible
        color: root.ink
        elide: Text.ElideMiddle
    }
    Column {
        id: facts
        x: root.inset
        y: bar.height + 3 * Theme.u
        width: Math.min(Math.max(entries.implicitWidth, votes.implicitWidth), root.width - x)
        visible: !root.compact

        SmallText {
            id: entries
            width: facts.width
            text: root.row.entries
            font.pixelSize: Theme.smallSize - 1
        }
        SmallText {
            id: votes
            width: facts.width
            text: root.row.votes
            quiet: true
            font.pixelSize: Theme.smallSize - 1
        }
    }
    Repeater {
        model: root.row.logEnds.length

        Rectangle {
            id: mark

            required property int index
            readonly property real room: root.markX(index + 1) - x
            readonly property bool labeled: !root.compact && x > facts.x + facts.width && room > root.markWidth
            readonly property bool crossesText: x < leaderName.x + leaderName.width

            x: Math.round(root.markX(index)) - 1
            y: crossesText ? bar.height - height : 0
            width: 1
            height: crossesText ? 4 * Theme.u : labeled ? root.height : bar.height
            color: Theme.color.text

            SmallText {
                x: 6 * Theme.u
                y: facts.y - mark.y
                width: mark.room - x
                visible: mark.labeled
                text: visible ? `${root.row.logEnds[mark.index]?.entry}\n${root.row.logEnds[mark.index]?.text}` : ""
                quiet: true
                font.pixelSize: Theme.smallSize - 1
            }
        }
    }
    HoverHandler {
        id: hover
    }
    Hint {
        above: true
        delay: root.focused ? 0 : 400
        timeout: -1
        text: root.details()
        shown: hover.hovered || root.focused
    }
}
