// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Log panel: the entries of the selected member's log at the playhead, and who else has them.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property real rowHeight: 1.9 * Theme.bodySize
    readonly property bool narrow: width < 32 * Theme.bodySize
    readonly property var progressWords: ({l: qsTr("in the log"), d: qsTr("on disk"), c: qsTr("committed"), a: qsTr("applied")})

    LogModel { id: log; session: root.session; active: root.visible; search: sought.text }
    EntryView { id: chosenEntry; session: root.session; active: root.visible }

    EmptyState {
        anchors.centerIn: parent
        visible: log.hidden
        title: qsTr("%1’s log is unknown").arg(log.member)
        text: qsTr("This node’s messages and WAL cannot be seen, and etcd’s API does not expose the log.")
    }
    EmptyState {
        anchors.centerIn: parent
        visible: !log.hidden && (log.member.length === 0 || log.known === 0)
        title: log.member.length === 0 ? qsTr("No node is selected") : qsTr("No entries yet")
        text: log.member.length === 0 ? qsTr("Click a node to view its log.") : qsTr("Write a key to add an entry to every node’s log.")
    }
    PanelHead {
        id: head
        width: parent.width
        visible: log.member.length > 0 && !log.hidden
        title: log.member
        isData: true
        note: sought.text.length > 0 ? qsTr("%1 of %2 entries").arg(list.count).arg(String(log.known)) : qsTr("%1 entries").arg(String(log.known))
        Field { id: sought; width: 190 * Theme.u; placeholderText: qsTr("text or index") }
    }
    Item {
        id: body
        anchors { left: parent.left; right: parent.right; top: head.bottom; topMargin: Theme.gap; bottom: parent.bottom }
        visible: log.known > 0

        TableHead {
            id: heads
            width: parent.width
            columns: [
                {title: qsTr("Index"), width: 46, right: true},
                {title: qsTr("Term"), width: 38},
                {title: qsTr("Request")},
                {title: qsTr("Bytes"), width: 44, right: true, from: 470},
                {title: "", width: (root.narrow ? 20 : 26) * Math.max(1, log.members.length), from: 200 + 22 * log.members.length},
                {title: qsTr("Status"), width: 84, from: 520}
            ]
            Row {  // whose cells stand below
                visible: heads.places[4].width > 0
                x: heads.places[4].x
                height: parent.height
                Repeater {
                    model: log.members
                    TextLabel {
                        required property string modelData
                        width: heads.places[4].width / Math.max(1, log.members.length)
                        height: parent.height
                        horizontalAlignment: Text.AlignHCenter
                        text: modelData
                        isData: true
                        quiet: modelData !== log.member
                        font.weight: modelData === log.member ? Font.DemiBold : Font.Normal
                        font.pixelSize: Theme.smallSize
                    }
                }
            }
        }
        TextLabel {
            id: older
            anchors { left: parent.left; right: parent.right; top: heads.bottom }
            height: visible ? 2 * Theme.smallSize : 0
            visible: log.olderFirst > 0
            leftPadding: Theme.gapSmall
            text: qsTr("Entries %1 to %2 were written before telemetry started. You can view them in the WAL tab.").arg(log.olderFirst).arg(log.olderLast)
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        ListView {
            id: list
            objectName: "entries"
            anchors { left: parent.left; right: parent.right; top: older.bottom; bottom: detail.top; bottomMargin: detail.visible ? Theme.gap : 0 }
            clip: true
            cacheBuffer: 0
            reuseItems: true
            model: log
            boundsBehavior: Flickable.StopAtBounds
            C.ScrollBar.vertical: ThinScrollBar { overlay: true }
            activeFocusOnTab: true
            Accessible.role: Accessible.List
            Accessible.name: qsTr("Log entries")

            property bool atEnd: true  // stays at the newest entry until somebody scrolls
            onMovementEnded: atEnd = atYEnd
            onHeightChanged: changed.ask()
            Later { id: changed; onDue: list.follow() }
            function follow() {
                forceLayout()  // the list may have another height since it was laid out
                if (log.chosenRow >= 0)
                    positionViewAtIndex(log.chosenRow, ListView.Contain)
                else if (atEnd)
                    positionViewAtEnd()
            }
            Connections {
                target: log
                function onChosenChanged() { changed.ask() }
                // Their number stays the same once the oldest ones go.
                function onRowsInserted() { if (log.chosenRow < 0) changed.ask() }
                function onModelReset() { if (log.chosenRow < 0) changed.ask() }
            }
            Keys.onUpPressed: log.choose(log.chosenRow < 0 ? count - 1 : Math.max(0, log.chosenRow - 1))
            Keys.onDownPressed: log.choose(log.chosenRow < 0 ? 0 : Math.min(count - 1, log.chosenRow + 1))
            Keys.onEscapePressed: root.session.selection.clear()

            delegate: Rectangle {
                id: row
                required property int index
                required property real entry
                required property real term
                required property string text
                required property real bytes
                required property string holders
                required property string progress
                required property bool conflict
                readonly property bool chosen: index === log.chosenRow

                width: list.width
                height: root.rowHeight
                radius: Theme.radiusSmall
                color: chosen ? Theme.color.selection : hover.hovered ? Theme.color.hover : "transparent"
                border.width: chosen && list.activeFocus ? 2 : 0
                border.color: Theme.color.accent
                Accessible.role: Accessible.ListItem
                Accessible.name: qsTr("Entry %1, term %2: %3").arg(entry).arg(term).arg(text)
                Accessible.description: conflict ? qsTr("will be overwritten") : root.progressWords[progress] ?? ""
                HoverHandler { id: hover }
                TapHandler { onTapped: { list.forceActiveFocus(Qt.MouseFocusReason); log.choose(row.index) } }

                TableCell { at: heads.places[0]; text: row.entry; isData: true; fixed: true }
                TermDot { x: heads.places[1].x; width: heads.places[1].width; height: parent.height; term: row.term }
                TableCell { at: heads.places[2]; text: row.text; isData: true; fixed: true }
                TableCell { at: heads.places[3]; text: row.bytes; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
                EntryHolders { visible: width > 0; x: heads.places[4].x; width: heads.places[4].width; height: parent.height; holders: row.holders; term: row.term }
                TableCell { at: heads.places[5]; text: row.conflict ? qsTr("conflicts") : root.progressWords[row.progress] ?? ""; color: row.conflict ? Theme.color.danger : Theme.color.dim; font.pixelSize: Theme.smallSize }
            }
        }
        EntryDetail {
            id: detail
            anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
            height: visible ? Math.min(implicitHeight, body.height / 2) : 0
            visible: chosenEntry.any
            session: root.session
            entry: chosenEntry
        }
    }
}
