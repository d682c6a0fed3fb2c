// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberLine is one row of the members table. A remark that does not fit its column moves to a second line.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

SelectableRow {
    id: root

    required property reportMemberRow row
    required property var places
    required property real lineHeight
    readonly property bool remarkFits: Math.ceil(remarkMetrics.advanceWidth) <= places[8].width
    readonly property color healthColor: row.starts ? Theme.color.accent
        : row.fails ? Theme.color.danger : Theme.color.warning

    height: (remarkFits ? 1 : 2) * lineHeight
    hint: `${row.fullName}\n${row.directory}\n${row.remark}`
    Accessible.role: Accessible.ListItem
    Accessible.name: qsTr("%1: last index %2, recorded commit %3, consistent index %4")
        .arg(row.name).arg(row.lastIndex).arg(row.commit).arg(row.consistentIndex)
    Accessible.description: `${row.verdict} ${row.remark}`

    SmallCell {
        at: root.places[0]
        height: root.lineHeight
        text: root.row.name
        elide: Text.ElideMiddle
        font.pixelSize: Theme.smallSize + 1
        font.weight: Font.DemiBold
    }
    SmallCell {
        at: root.places[1]
        height: root.lineHeight
        text: root.row.folder
        elide: Text.ElideMiddle
        fixed: true
        quiet: true
    }
    SmallCell {
        id: term
        at: root.places[2]
        height: root.lineHeight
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
        height: root.lineHeight
        text: root.row.lastIndex
        fixed: true
    }
    SmallCell {
        at: root.places[4]
        height: root.lineHeight
        text: root.row.commit
        fixed: true
    }
    SmallCell {
        at: root.places[5]
        height: root.lineHeight
        text: root.row.consistentIndex
        fixed: true
    }
    SmallCell {
        at: root.places[6]
        height: root.lineHeight
        text: root.row.revision
        fixed: true
    }
    SmallCell {
        at: root.places[7]
        height: root.lineHeight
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
        id: remark
        objectName: "memberRemark"
        at: root.remarkFits ? root.places[8] : ({ x: root.places[0].x, width: root.width - 2 * root.places[0].x })
        y: root.height - height
        height: root.lineHeight
        text: root.row.remark
        isData: false
        color: root.row.recommended ? Theme.color.accent : root.row.lagging ? Theme.color.warning : Theme.color.dim
        font.weight: root.row.recommended ? Font.DemiBold : Font.Normal
    }
    TextMetrics {
        id: remarkMetrics
        font: remark.font
        text: remark.text
    }
}
