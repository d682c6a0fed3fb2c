// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalHeader describes the whole WAL: its member, a summary, its segments, the map of terms and any damage.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Wal

Card {
    id: root

    required property Session session
    required property WalModel log
    required property WalStatus status
    required property RecordList list
    readonly property bool offline: session.phase === Session.Offline
    readonly property bool narrow: width < 1050 * Theme.u
    readonly property real margin: 12 * Theme.u
    readonly property real middle: members.x + members.width + 14 * Theme.u
    readonly property var memberNames: members.names
    readonly property int currentMember: members.current

    signal openRequested()
    signal damageRequested()

    function showMember(index: int) {
        if (offline)
            session.offline.select(session.offline.paths[index])
        else
            session.roster.select(members.names[index])
    }

    implicitHeight: (log.total > 0 ? 79 : 46) * Theme.u + (problems.visible ? problems.height : 0)

    MemberSwitch {
        id: members
        x: root.margin
        y: Theme.gap
        width: (root.narrow ? 216 : 256) * Theme.u
        visible: names.length > 0
        names: root.offline ? root.status.folderNames(root.session.offline.paths)
             : root.session.phase === Session.Live ? root.session.roster.names : []
        current: root.offline ? Array.from(root.session.offline.paths).indexOf(root.session.offline.path)
                              : names.indexOf(root.log.member)
        leader: root.offline ? "" : root.session.summary.leaderName
        onChosen: index => root.showMember(index)
    }
    SpanLine {
        id: summary
        x: root.middle
        y: members.y
        width: Math.min(implicitWidth, buttons.x - x - verdict.width - Theme.gap)
        height: members.height
        spans: root.status.summary
        pixelSize: root.narrow ? Theme.smallSize : Math.round(15 * Theme.u)
    }
    SpanLine {
        id: verdict
        x: summary.x + summary.width + (summary.width < summary.implicitWidth ? Theme.gapSmall : 0)
        y: members.y
        width: implicitWidth
        height: members.height
        spans: root.status.verdict
        pixelSize: summary.pixelSize
    }
    Row {
        id: buttons
        x: root.width - width - root.margin
        y: members.y
        spacing: Theme.gap

        WalButton {
            text: qsTr("Open folder…")
            hint: qsTr("Read any Raftarium or etcd WAL, even without a cluster")
            onClicked: root.openRequested()
        }
        WalButton {
            enabled: root.log.total > 0
            text: qsTr("Damage a copy…")
            hint: qsTr("Flip a bit in a copy of these files and start a node from that copy")
            onClicked: root.damageRequested()
        }
    }
    Item {
        y: 45 * Theme.u
        width: root.width
        height: 22 * Theme.u
        visible: root.log.total > 0

        ChoiceButton {
            x: members.x
            width: members.width
            height: parent.height
            names: root.status.segmentNames
            notes: root.status.segmentSizes
            current: root.status.segment
            onChosen: index => root.list.selectNear(root.status.firstRecordOf(index))
        }
        TermMap {
            id: map
            objectName: "termMap"
            x: root.middle
            y: -3 * Theme.u
            width: tail.x - x - (tail.width > 0 ? Theme.gap : 0)
            height: parent.height + 10 * Theme.u
            list: root.list
            Accessible.role: Accessible.Graphic
            Accessible.name: qsTr("Map of the terms, snapshots and damage in this WAL")

            MouseArea {
                anchors.fill: parent
                cursorShape: Qt.PointingHandCursor
                onPressed: mouse => root.list.selectNear(map.recordAt(mouse.x))
                onPositionChanged: mouse => root.list.selectNear(map.recordAt(mouse.x))
            }
        }
        Row {
            id: tail
            x: root.width - width - root.margin
            spacing: Theme.gap

            SmallText {
                height: 22 * Theme.u
                visible: root.log.reading
                text: (root.log.canceled ? qsTr("Stopped at %1%") : qsTr("Reading… %1%"))
                    .arg(Math.floor(100 * root.log.progress))
                quiet: true
            }
            WalButton {
                height: 22 * Theme.u
                visible: root.log.reading
                text: root.log.canceled ? qsTr("Resume") : qsTr("Cancel")
                onClicked: root.log.canceled = !root.log.canceled
            }
            SmallText {
                height: 22 * Theme.u
                leftPadding: 10 * Theme.u
                rightPadding: leftPadding
                visible: !root.log.reading && !root.narrow && root.status.reserved.length > 0
                text: qsTr("%1 preallocated").arg(root.status.reserved)
                quiet: true

                DashedFrame {
                    anchors.fill: parent
                    color: Theme.color.strongLine
                    radius: Theme.radiusSmall
                    lineWidth: 1
                }
            }
        }
    }
    ProblemLine {
        id: problems
        x: root.margin
        y: 76 * Theme.u
        width: root.width - 2 * x
        log: root.log
    }
}
