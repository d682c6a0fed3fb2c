// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyRow is one row of the key tree: a branch with its number of keys, or a key with the start of its value.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Rectangle {
    id: row

    required property int index
    required property int kind
    required property string name
    required property string fullName
    required property int depth
    required property bool open
    required property real keys
    required property string value
    required property string tag
    required property bool escaped
    required property real version
    required property real modified
    required property string lease
    required property bool later
    required property bool laterUnknown
    required property int chosen
    required property bool partly

    property Session session
    required property TableHead table
    property bool searched: false  // the rows are search results
    property bool current: false   // its history is shown below
    property bool pointed: false   // the keyboard is here
    property bool canChoose: true
    property bool overview: false  // see KeyList
    property bool walOnly: false
    property var usage: ["", ""]  // the size and the writes
    readonly property bool branch: kind === KeyTree.Branch
    readonly property string countText: keys < 0 ? "" : qsTr("%Ln keys", "", keys)
    readonly property bool isData: true
    signal picked()
    signal ticked()

    // The bytes that are no text, in a second colour.
    function markup(text: string): string {
        const safe = text.replace(/&/g, "&amp;").replace(/</g, "&lt;").replace(/ /g, "&nbsp;")
        return safe.replace(/\\(\\|n|t|r|x[0-9a-f]{2})/g,
            one => one === "\\\\" ? one : "<font color=\"" + Theme.color.warning + "\">" + one + "</font>")
    }

    radius: Theme.radiusSmall
    color: current ? Theme.color.selection : chosen > 0 || hover.hovered ? Theme.color.hover : "transparent"
    border.width: pointed ? (overview ? 2 : 1) : current && overview ? 1 : 0
    border.color: Theme.color.accent
    Accessible.role: Accessible.TreeItem
    Accessible.name: fullName
    Accessible.description: branch ? countText : value
    Accessible.onPressAction: picked()

    HoverHandler { id: hover }
    TapHandler { onTapped: row.picked() }

    TickBox {
        id: box
        anchors.verticalCenter: parent.verticalCenter
        x: row.table.places[0].x
        visible: row.kind !== KeyTree.More && row.canChoose
        ticked: row.chosen === 1
        covered: row.chosen === 2
        partly: row.partly
        name: row.fullName
        onClicked: row.ticked()
    }
    TextLabel {
        id: arrow
        x: box.x + (row.canChoose ? box.width + Theme.gap : 0) + row.depth * 15 * Theme.u
        width: 16 * Theme.u
        height: parent.height
        text: !row.branch ? "" : row.open ? "▾" : "▸"
        isData: true
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        id: label
        // In the overview, a name also takes the room that its row's count leaves free.
        readonly property real end: row.overview && !row.later && !row.laterUnknown
            ? number.x + number.width - number.implicitWidth - Theme.gap
            : row.table.places[0].x + row.table.places[0].width
        x: arrow.x + arrow.width
        width: Math.max(0, end - x)
        height: parent.height
        text: row.escaped ? row.markup(row.name) : row.name
        textFormat: row.escaped ? Text.StyledText : Text.PlainText
        isData: true
        fixed: true
        // Keys often begin alike: their middle is left out.
        elide: row.escaped ? Text.ElideRight : Text.ElideMiddle
        font.pixelSize: row.overview ? Theme.smallSize : Theme.bodySize
        font.weight: row.current ? Font.DemiBold : Font.Normal
        Hint { text: row.fullName; isData: true; shown: hover.hovered && (label.truncated || row.lease.length > 0) }
    }
    TextLabel {
        visible: row.kind === KeyTree.More
        x: label.x
        height: parent.height
        text: row.searched ? qsTr("Searching…") : qsTr("Loading…")
        quiet: true
        font.pixelSize: Theme.smallSize
    }

    Item {
        x: row.table.places[1].x
        width: row.table.places[1].width
        height: parent.height
        visible: width > 0
        clip: true
        Rectangle {
            id: tagFrame
            anchors.verticalCenter: parent.verticalCenter
            visible: row.tag.length > 0
            width: visible ? Math.min(tagText.implicitWidth + 2 * Theme.gapSmall, parent.width) : 0
            height: Theme.smallSize * 1.45
            radius: 4 * Theme.u
            color: "transparent"
            border.width: 1
            border.color: Theme.color.strongLine
            TextLabel {
                id: tagText
                anchors.centerIn: parent
                width: Math.min(implicitWidth, parent.width - Theme.gapSmall)
                text: row.tag
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
        TextLabel {
            x: tagFrame.visible ? tagFrame.width + Theme.gapSmall : 0
            width: Math.max(0, parent.width - x - (leaseMark.visible ? leaseMark.width + Theme.gapSmall : 0))
            height: parent.height
            text: row.branch ? row.countText : row.value
            isData: !row.branch
            fixed: !row.branch
            quiet: true
        }
        LeaseRing {  // what is left of its lease
            id: leaseMark
            anchors { right: parent.right; verticalCenter: parent.verticalCenter }
            visible: row.lease.length > 0
            width: 12 * Theme.u
            height: width
            share: clock.share
            LeaseClock { id: clock; session: leaseMark.visible ? row.session : null; lease: row.lease }
        }
    }
    TableCell {
        at: row.table.places[2]
        text: row.kind !== KeyTree.Key ? "" : row.version > 0 ? `${row.version}` : "✕"
        isData: true
        fixed: true
        quiet: true
    }
    NumberCell {
        at: row.table.places[row.overview ? 5 : 0]
        text: row.overview ? row.usage[0] : ""
    }
    NumberCell {
        at: row.table.places[row.overview ? 6 : 0]
        text: row.overview ? row.usage[1] : ""
        quiet: true
    }
    TableCell {
        id: number
        at: row.table.places[row.overview ? 4 : 3]
        text: !row.overview ? (row.kind === KeyTree.Key ? `${row.modified}` : "")
            : row.branch ? (row.keys < 0 ? "…" : row.keys.toLocaleString(Qt.locale("en_US"), "f", 0))
            : row.kind === KeyTree.Key && row.version === 0 ? `${row.modified || "?"}` : row.walOnly ? "WAL" : ""
        isData: true
        fixed: true
        color: !row.overview ? Theme.color.text : row.walOnly ? Theme.color.warning : Theme.color.dim
        font.pixelSize: row.overview ? Theme.smallSize : Theme.bodySize
    }
    TextLabel {
        x: row.table.places[row.overview ? 3 : 4].x
        height: parent.height
        visible: row.later || row.laterUnknown
        text: row.later ? "◆" : "?"
        isData: true
        color: Theme.color.warning
        font.pixelSize: Theme.smallSize
        HoverHandler { id: laterHover }
        Hint {
            text: qsTr("Later changes are unknown, because there are too many keys to check or a read failed.")
            shown: laterHover.hovered && row.laterUnknown
        }
    }
}
