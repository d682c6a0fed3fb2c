// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item lets the user type a path or browse for it. Down moves into the list, Return opens a folder or accepts a
// file, and Backspace goes to the parent folder.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Files
import Raftarium.Models
import Raftarium.Theme

Column {
    id: root

    property alias text: typed.text
    property alias field: typed
    property alias all: paths.all
    property alias paths: paths
    property int lines: 7
    property bool saves: false  // the path does not have to exist
    signal accepted()

    readonly property var kinds: ({
        [PathKind.Recording]: qsTr("recording"), [PathKind.Log]: qsTr("contains a WAL"),
        [PathKind.Snapshot]: qsTr("snapshot"), [PathKind.Cluster]: qsTr("cluster"),
        [PathKind.Situation]: qsTr("situation"), [PathKind.Lesson]: qsTr("lesson"),
        [PathKind.Exercise]: qsTr("exercise or puzzle"), [PathKind.Schedule]: qsTr("schedule"),
        [PathKind.Submissions]: qsTr("submissions"), [PathKind.Keys]: qsTr("JSON")
    })

    function enter(row: pathRow) {
        typed.text = row.place
        typed.forceActiveFocus()
    }

    spacing: Theme.gapSmall

    onVisibleChanged: if (visible) paths.refresh()

    FileList { id: paths; path: typed.text }
    Row {
        width: parent.width
        spacing: Theme.gapSmall
        PushButton { text: "↑"; isData: true; hint: qsTr("Parent folder"); onClicked: typed.text = paths.above }
        Field {
            id: typed
            property string edited     // the text after the user's latest edit
            property string suggested  // the text that the app has put here, until the user edits it
            width: parent.width - x
            placeholderText: root.all ? qsTr("file") : qsTr("file or folder")
            // An absolute path that is typed or pasted after the suggested folder replaces it.
            onTextEdited: {
                if (suggested.endsWith("/") && text.startsWith(suggested + "/"))
                    text = text.slice(suggested.length)
                edited = text
                suggested = ""
            }
            onTextChanged: if (text !== edited) suggested = text
            onAccepted: root.accepted()
            Keys.onDownPressed: if (list.count > 0) { list.currentIndex = 0; list.forceActiveFocus(Qt.TabFocusReason) }
        }
    }
    Rectangle {
        width: parent.width
        height: root.lines * Theme.controlHeight + 2
        radius: Theme.radiusSmall
        color: "transparent"
        border.width: list.activeFocus ? 2 : 1
        border.color: list.activeFocus ? Theme.color.accent : Theme.color.line

        ListView {
            id: list
            cacheBuffer: 0  // see WatchesPanel
            anchors { fill: parent; margins: 1 }
            clip: true
            model: paths.rows
            currentIndex: -1
            boundsBehavior: Flickable.StopAtBounds
            highlightMoveDuration: 0
            activeFocusOnTab: count > 0
            Accessible.role: Accessible.List
            Accessible.name: qsTr("Folder contents")
            onActiveFocusChanged: if (activeFocus && currentIndex < 0) currentIndex = 0
            Keys.onReturnPressed: if (currentItem) (currentItem as PathDelegate).take()
            Keys.onEnterPressed: if (currentItem) (currentItem as PathDelegate).take()
            Keys.onPressed: event => {
                event.accepted = event.key === Qt.Key_Backspace
                if (event.accepted)
                    typed.text = paths.above
            }
            delegate: PathDelegate {
                width: list.width
                selected: ListView.isCurrentItem && list.activeFocus
                note: root.kinds[row.kind] ?? ""
                onTaken: root.enter(row)
                onDoubleClicked: if (!row.folder && !root.saves) root.accepted()
            }
        }
        TextLabel {
            anchors { fill: parent; margins: Theme.gap }
            visible: list.count === 0 && paths.known && !(root.saves && paths.kind === PathKind.Missing)
            text: paths.kind === PathKind.Missing ? qsTr("There is no such file or folder.")
                : paths.others > 0 ? qsTr("This folder contains nothing that Raftarium can open.")
                : qsTr("This folder is empty.")
            quiet: true
            wrapMode: Text.Wrap
            verticalAlignment: Text.AlignTop
        }
    }
}
