// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberLine is one row of the members table.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

SelectableRow {
    id: root

    required property reportMemberRow row
    required property var places
    readonly property color healthColor: row.starts ? Theme.color.accent
        : row.fails ? Theme.color.danger : Theme.color.warning

    hint: `${row.fullName}\n${row.directory}\n${row.remark}`
    Accessible.role: Accessible.ListItem
    Accessible.name: qsTr("%1: last index %2, recorded commit %3, consistent index %4")
        .arg(row.name).arg(row.lastIndex).arg(row.commit).arg(row.consistentIndex)
    Accessible.description: `${row.verdict} ${row.remark}`

    SmallCell {
        at: root.places[0]
        text: root.row.name
        elide: Text.ElideMiddle
        font.pixelSize: Theme.smallSize + 1
        font.weight: Font.DemiBold
    }
    SmallCell {
        at: root.places[1]
        text: root.row.folder
        elide: Text.ElideMiddle
        fixed: true
        quiet: true
    }
    SmallCell {
        id: term
        at: root.places[2]
        text: root.row.lastTerm > 0 ? root.row.lastTerm : "–"
        fixed: true

        Rectangle {
            x: term.width - term.contentWidth - width - 6 * Theme.u
            anchors.verticalCenter: parent.verticalCenter
            width: 0.7 * Theme.smallSize
            height: width
            radius: width / 2
            visible: root.row.lastTerm > 0
            color: Theme.termFill(root.row.lastTerm)
            border.color: Theme.termEdge(root.row.lastTerm)
        }
    }
    SmallCell {
        at: root.places[3]
        text: root.row.lastIndex
        fixed: true
    }
    SmallCell {
        at: root.places[4]
        text: root.row.commit
        fixed: true
    }
    SmallCell {
        at: root.places[5]
        text: root.row.consistentIndex
        fixed: true
    }
    SmallCell {
        at: root.places[6]
        text: root.row.revision
        fixed: true
    }
    SmallCell {
        at: root.places[7]
        leftPadding: health.width + Theme.gapSmall
        text: root.row.verdict
        isData: false
        color: root.row.starts ? Theme.color.text : root.healthColor

        ReportIcon {
            id: health
            anchors.verticalCenter: parent.verticalCenter
            kind: root.row.starts ? ReportIcon.Check : root.row.fails ? ReportIcon.Cross : ReportIcon.Warning
            color: root.healthColor
        }
    }
    SmallCell {
        at: root.places[8]
        text: root.row.remark
        isData: false
        color: root.row.recommended ? Theme.color.accent : root.row.lagging ? Theme.color.warning : Theme.color.dim
        font.weight: root.row.recommended ? Font.DemiBold : Font.Normal
    }
}
