// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FieldPane shows the fields of the selected record as a tree, and below it their explanation or the controls for
// damaging a copy.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

FocusScope {
    id: root

    required property RecordTree tree
    required property RecordDetails details
    required property RecordEffect effect
    required property bool compact
    required property real rowHeight
    readonly property real margin: 12 * Theme.u

    function focusContent() { scroller.forceActiveFocus() }
    function startDamage() {
        damage.visible = true
        if (tree.cursor < 0 && tree.number === tree.bytes.number)
            tree.selectByte(tree.bytes.size / 2)
    }

    Card { anchors.fill: parent }
    TextLabel {
        id: title
        x: root.margin
        y: copy.y
        height: copy.height
        text: root.tree.number < 0 ? qsTr("No record is selected") : qsTr("Record %1").arg(String(root.tree.number))
        font.pixelSize: Math.round(15 * Theme.u)
        font.weight: Font.DemiBold
        Accessible.role: Accessible.Heading
        Accessible.name: text
    }
    SmallText {
        anchors.baseline: title.baseline
        x: title.x + title.width + Theme.gap
        width: copy.x - x - Theme.gapSmall
        text: root.details.position
        elide: Text.ElideLeft  // the list shows the index too, but may have no room for the offset
        quiet: true
    }
    CopyMenuButton {
        id: copy
        x: root.width - width - root.margin
        y: Theme.gap
        tree: root.tree
    }
    Item {
        id: heading
        x: rows.x
        y: 44 * Theme.u
        width: rows.width
        height: 22 * Theme.u

        SmallText {
            x: 6 * Theme.u
            height: heading.height
            text: qsTr("Field")
            quiet: true
        }
        SmallText {
            x: 0.39 * heading.width
            height: heading.height
            text: qsTr("Value")
            quiet: true
        }
        SmallText {
            x: heading.width - width - Theme.gap
            height: heading.height
            visible: !root.compact
            text: qsTr("Bytes")
            quiet: true
        }
        Rectangle {
            y: heading.height
            width: heading.width
            height: 1
            color: Theme.color.line
        }
    }
    RowScroller {
        id: scroller
        objectName: "walFields"
        readonly property real room: footer.y - y - Theme.gap

        y: heading.y + heading.height + 1
        width: root.width
        height: damage.visible ? room
            : Math.min(count * rowHeight, Math.max(0.4 * room, room - explanation.contentHeight))
        focus: true
        rows: root.tree.window
        rowHeight: Math.floor(0.96 * root.rowHeight)
        Accessible.role: Accessible.Tree
        Accessible.name: qsTr("Fields of the record")
        onStepRequested: steps => root.tree.step(steps)
        onLeftPressed: root.tree.collapse()
        onRightPressed: root.tree.expand()
        onCopyRequested: Clip.copy(root.tree.text(RecordTree.FieldValue))
        Keys.onMenuPressed: menu.openFor(root.tree.filterCondition(), mapToItem(null, width / 2, 0))

        Column {
            id: rows
            x: 6 * Theme.u
            width: scroller.width - x - 10 * Theme.u

            Repeater {
                model: root.tree.rows

                FieldRow {
                    width: rows.width
                    height: scroller.rowHeight
                    compact: root.compact
                    selected: row.node === root.tree.selected
                    focused: scroller.activeFocus
                    pointed: row.node === root.tree.hoveredRow
                    onHoveredChanged: {
                        if (hovered || root.tree.hovered === row.node)
                            root.tree.hovered = hovered ? row.node : -1
                    }
                    onMenuRequested: at => {
                        clicked()
                        menu.openFor(root.tree.filterCondition(), at)
                    }
                    onToggled: root.tree.toggle(row.node)
                    onClicked: {
                        root.focusContent()
                        root.tree.select(row.node)
                    }
                }
            }
        }
    }
    FieldMenu {
        id: menu
        list: root.details.list
    }
    ExplanationPane {
        id: explanation
        x: root.margin
        y: scroller.y + scroller.height + Theme.gapSmall
        width: root.width - x - 2
        height: footer.y - y - Theme.gapSmall
        visible: !damage.visible
        details: root.details
        effect: root.effect
        low: scroller.room < 30 * Theme.smallSize
    }
    Column {
        id: footer
        x: root.margin
        y: root.height - height - (height > 0 ? Theme.gap : 2)
        width: root.width - 2 * x
        spacing: Theme.gap

        SecretButton { bytes: root.tree.bytes }
        DamageSection {
            id: damage
            width: footer.width
            maximumHeight: 0.65 * root.height
            visible: false
            bytes: root.tree.bytes
            selectedByte: root.tree.cursor
            onCloseRequested: visible = false
        }
    }
}
