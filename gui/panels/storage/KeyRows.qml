// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One key twice: as the key index has it in memory, and as the backend has it on disk. A click on a revision lights both, and
// a line joins them.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property Session session
    required property string member
    readonly property bool beside: width >= 420 * Theme.u

    property Item chip: null  // the chosen revision in the index, and its row in the backend
    property Item row: null

    spacing: Theme.gap

    component Stroke: Rectangle { color: Theme.color.accent }

    KeyRowsView { id: view; session: root.session; member: root.member; active: root.visible }

    Row {
        width: parent.width
        spacing: Theme.gap
        TextLabel {
            width: parent.width - keyField.width - Theme.gap
            height: keyField.height
            text: view.key.length > 0 ? view.key : qsTr("Select a change")
            isData: view.key.length > 0
            fixed: isData
            quiet: !isData
            elide: Text.ElideMiddle
            font.weight: isData ? Font.DemiBold : Font.Normal
        }
        ByteField {
            id: keyField
            width: Math.min(190 * Theme.u, root.width / 2)
            placeholderText: qsTr("enter a key")
            onAccepted: if (readable) view.type(bytes())
            onTextChanged: if (text.length === 0) view.type(bytes())
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: view.error
        isData: true
        color: Theme.color.danger
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        visible: view.key.length > 0 && view.rows.count === 0 && view.error.length === 0
        text: qsTr("The store has no revisions of this key.")
        quiet: true
    }
    Grid {
        width: parent.width
        visible: view.rows.count > 0
        columns: root.beside ? 2 : 1
        columnSpacing: Theme.gapLarge
        rowSpacing: Theme.gap

        Column {
            id: memory
            width: root.beside ? (root.width - Theme.gapLarge) * 0.44 : root.width
            spacing: Theme.gapSmall
            SectionTitle { text: qsTr("Key index, in memory") }
            TextLabel {
                width: parent.width
                visible: view.truncated
                text: qsTr("Only the newest %1 revisions are shown.").arg(view.rowsKnown)
                quiet: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
            }
            Repeater {
                model: view.generations
                Column {
                    id: generation
                    required property generationRow row
                    width: memory.width
                    spacing: 2 * Theme.u
                    TextLabel { text: generation.row.name; quiet: true; font.pixelSize: Theme.smallSize }
                    Flow {
                        width: parent.width
                        spacing: Theme.gapSmall
                        Repeater {
                            model: generation.row.revisions
                            RevisionChip {
                                id: revision
                                required property double main
                                required property double sub
                                onSelectedChanged: if (selected) root.chip = revision; else if (root.chip === revision) root.chip = null
                                Component.onCompleted: if (selected) root.chip = revision
                                onChosen: view.select(main, sub)
                            }
                        }
                    }
                }
            }
            TextLabel {
                width: parent.width
                visible: view.keepVersions > 0
                text: qsTr("The latest %n versions are kept.", "", view.keepVersions)
                quiet: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
            }
        }
        Column {
            id: backend
            width: root.beside ? root.width - memory.width - Theme.gapLarge : root.width
            SectionTitle { text: qsTr("Backend, on disk"); bottomPadding: Theme.gapSmall }
            TableHead {
                id: head
                width: parent.width
                columns: [{title: qsTr("17-byte key")}, {title: qsTr("record"), width: 112, right: true}]
            }
            Repeater {
                model: view.rows
                Rectangle {
                    id: line
                    required property backendRow row
                    readonly property bool selected: row.selected
                    onSelectedChanged: if (selected) root.row = line; else if (root.row === line) root.row = null
                    Component.onCompleted: if (selected) root.row = line
                    width: backend.width
                    height: Theme.bodySize * 1.7
                    radius: Theme.radiusSmall
                    color: selected ? Theme.color.selection : over.hovered ? Theme.color.hover : "transparent"
                    HoverHandler { id: over }
                    TapHandler { onTapped: view.select(line.row.main, line.row.sub) }
                    Hint { text: line.row.whole; isData: true; shown: over.hovered }
                    TableCell { id: bytes; at: head.places[0]; text: line.row.bytes; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
                    TextLabel {
                        x: bytes.x + bytes.contentWidth + Theme.gapSmall
                        height: parent.height
                        text: line.row.tombstone
                        isData: true
                        fixed: true
                        color: Theme.color.danger
                        font.pixelSize: Theme.smallSize
                    }
                    TableCell {
                        at: head.places[1]
                        text: line.row.tombstone.length > 0 ? qsTr("%1 deleted").arg(String(line.row.revision))
                            : qsTr("%1 version %2").arg(String(line.row.revision)).arg(String(line.row.version))
                        font.pixelSize: Theme.smallSize
                    }
                }
            }
            TextLabel {
                visible: view.rowsKnown > view.rows.count
                text: qsTr("Showing %1 of the latest %2 rows").arg(view.rows.count).arg(view.rowsKnown)
                quiet: true
                topPadding: Theme.gapSmall
                leftPadding: Theme.gapSmall
                font.pixelSize: Theme.smallSize
            }
        }
    }
    // From the chip down into the gap between lines, along it to the gutter, and there to the row.
    Item {
        id: join
        readonly property bool drawn: root.beside && root.chip !== null && root.row !== null
        property point from
        property point to
        readonly property real gutter: memory.width + Theme.gapLarge / 2
        readonly property real thick: 2 * Theme.u
        readonly property real turn: from.y + 1.5 * thick
        function place() {
            if (!drawn)
                return
            from = root.chip.mapToItem(join, root.chip.width / 2, root.chip.height)
            to = root.row.mapToItem(join, 0, root.row.height / 2)
        }

        width: root.width
        height: 0
        visible: drawn
        onDrawnChanged: moved.ask()
        onWidthChanged: moved.ask()
        Connections { target: view; function onChanged() { moved.ask() } }
        Later { id: moved; onDue: join.place() }

        Stroke { x: join.from.x - join.thick / 2; y: join.from.y; width: join.thick; height: 2 * join.thick }
        Stroke { x: join.from.x; y: join.from.y + join.thick; width: Math.max(0, join.gutter - x); height: join.thick }
        Stroke { x: join.gutter - join.thick / 2; y: Math.min(join.turn, join.to.y) - join.thick / 2; width: join.thick; height: Math.abs(join.to.y - join.turn) + join.thick }
        Stroke { x: join.gutter; y: join.to.y - join.thick / 2; width: Math.max(0, join.to.x - x); height: join.thick }
    }
}
