// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This list shows the recently opened items, newest first. A click or Return opens an item.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Files
import Raftarium.Theme

Column {
    id: root

    required property ClusterOpener opener  // may be null
    readonly property bool any: opener !== null && opener.opened.count > 0
    property int most: 8
    readonly property var kinds: ({
        [PathKind.Cluster]: qsTr("cluster"), [PathKind.Recording]: qsTr("recording"),
        [PathKind.Log]: qsTr("offline"), [PathKind.Address]: qsTr("remote"),
        [PathKind.Snapshot]: qsTr("snapshot"), [PathKind.Folder]: qsTr("post-mortem"),
        [PathKind.Situation]: qsTr("situation"), [PathKind.Lesson]: qsTr("lesson"),
        [PathKind.Exercise]: qsTr("exercise or puzzle"), [PathKind.Schedule]: qsTr("schedule")
    })

    visible: any

    SectionTitle { text: qsTr("Recently opened") }
    Repeater {
        model: root.opener?.opened ?? null
        Rectangle {
            id: line
            required property recentItem row
            required property int index
            function take() { root.opener.openThing(row) }
            visible: index < root.most
            width: root.width
            height: Theme.controlHeight
            radius: Theme.radiusSmall
            color: hover.hovered ? Theme.color.hover : "transparent"
            border.width: activeFocus ? 2 : 0
            border.color: Theme.color.accent
            activeFocusOnTab: true
            Keys.onReturnPressed: take()
            Keys.onEnterPressed: take()
            Keys.onSpacePressed: take()
            Keys.onDownPressed: nextItemInFocusChain(true).forceActiveFocus(Qt.TabFocusReason)
            Keys.onUpPressed: nextItemInFocusChain(false).forceActiveFocus(Qt.BacktabFocusReason)
            Accessible.role: Accessible.Button
            Accessible.name: row.title
            Accessible.description: kind.text
            Accessible.onPressAction: take()

            HoverHandler { id: hover }
            TapHandler { onTapped: line.take() }
            TextLabel {
                anchors.left: parent.left
                anchors.leftMargin: Theme.gap
                anchors.right: kind.left
                anchors.rightMargin: Theme.gap
                anchors.verticalCenter: parent.verticalCenter
                text: line.row.title
                isData: true
                elide: Text.ElideMiddle
            }
            TextLabel {
                id: kind
                anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                width: Math.min(implicitWidth, 0.4 * root.width)
                text: root.kinds[line.row.kind] ?? ""
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            Hint { text: line.row.place; shown: hover.hovered && line.row.place !== line.row.title }
        }
    }
}
