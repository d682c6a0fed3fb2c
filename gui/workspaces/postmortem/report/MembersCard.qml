// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MembersCard lists how far each member's log and database reach, and selects a member.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Widgets

ReportCard {
    id: root

    // The commands name folders, so the Folder column stays as long as it fits next to the short titles.
    readonly property real spareWidth: width - 48 * Theme.smallSize - 130 * Theme.u - head.nameWidth
    readonly property real folderSpace: head.folderWidth + 32 * Theme.u
    readonly property bool foldersShown: spareWidth + 10 * Theme.smallSize >= folderSpace
    // The titles get shorter before a remark has to move to a second line.
    readonly property bool narrow: spareWidth - 7 * Theme.smallSize < (foldersShown ? folderSpace : 0)
    readonly property reportMemberRow longest: postMortem.longestMember

    function takeFocus() {
        list.forceActiveFocus(Qt.TabFocusReason)
    }
    // Returns a column for TableHead that is wide enough for its title and for `contentWidth` pixels.
    function column(heading: string, contentWidth: real, alignRight: bool): var {
        const pixels = Math.max(metrics.font.pixelSize > 0 ? metrics.advanceWidth(heading) : 0, contentWidth)
        return { title: heading, width: (Math.ceil(pixels) + 2) * 15 / Theme.bodySize, right: alignRight }
    }

    title: qsTr("Members")
    implicitHeight: list.y + list.height + 5 * Theme.u

    FontMetrics {
        id: metrics
        font.family: Theme.sans
        font.pixelSize: Theme.smallSize
    }
    TableHead {
        id: head

        readonly property real digit: 0.62 * Theme.smallSize
        readonly property real indexWidth: digit * root.longest.lastIndex.length
        readonly property real nameWidth: Math.min(1.15 * metrics.advanceWidth(root.longest.name), root.width / 6)
        readonly property real folderWidth: Math.min(digit * root.longest.folder.length, root.width / 10)

        x: list.x
        y: root.headingHeight - 5 * Theme.u
        width: list.width
        height: Math.round(1.65 * Theme.smallSize)
        inset: root.inset - x
        spacing: (root.width < 48 * Theme.smallSize ? 7 : root.compact ? 13 : 16) * Theme.u
        columns: [
            root.column(qsTr("Name"), Math.max(nameWidth, root.titleWidth), false),
            Object.assign(root.column(qsTr("Folder"), folderWidth, false),
                          { from: root.foldersShown ? 0 : Infinity }),
            root.column(root.narrow ? qsTr("Term") : qsTr("Last term"), 5 * digit, true),
            root.column(root.narrow ? qsTr("Index") : qsTr("Last index"), indexWidth, true),
            root.column(root.narrow ? qsTr("Commit") : qsTr("Recorded commit"), indexWidth, true),
            root.column(root.narrow ? qsTr("Index") : qsTr("Consistent index"), indexWidth, true),
            root.column(qsTr("Revision"), digit * root.longest.revision.length, true),
            root.column(qsTr("Prediction"), 7.8 * Theme.smallSize, false),
            { title: "" }
        ]
    }
    Repeater {
        model: [{ title: qsTr("Log"), first: 2, last: 4 }, { title: qsTr("Database"), first: 5, last: 6 }]

        SectionTitle {
            required property var modelData
            x: head.x + head.places[modelData.first].x
            y: head.y - height
            width: head.x + head.places[modelData.last].x + head.places[modelData.last].width - x
            text: modelData.title
            font.pixelSize: Theme.smallSize - 1

            Rectangle {
                y: parent.height
                width: parent.width
                height: 1
                color: Theme.color.strongLine
            }
        }
    }
    Column {
        id: list
        objectName: "members"
        x: 6 * Theme.u
        y: head.y + head.height + 2 * Theme.u
        width: root.width - 2 * x
        focus: true
        activeFocusOnTab: true
        Accessible.role: Accessible.List
        Accessible.name: root.title
        Accessible.description: root.postMortem.member.name
        Keys.onUpPressed: root.postMortem.selectedMember -= 1
        Keys.onDownPressed: root.postMortem.selectedMember += 1

        Repeater {
            model: root.postMortem.members

            MemberLine {
                required property int index
                width: list.width
                lineHeight: Math.round(Theme.smallSize * (root.compact ? 1.6 : 1.9))
                places: head.places
                selected: index === root.postMortem.selectedMember
                focused: list.activeFocus
                onClicked: {
                    root.postMortem.selectedMember = index
                    list.forceActiveFocus()
                }
            }
        }
    }
}
