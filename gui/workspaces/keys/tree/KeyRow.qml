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
    required property bool escaped
    required property real version
    required property real modified
    required property string lease
    required property bool later
    required property bool laterUnknown
    required property bool doubtful
    required property int chosen
    required property bool partly

    property Session session
    required property TableHead table
    property bool searched: false  // the rows are search results
    property bool current: false   // its history is shown below
    property bool pointed: false   // the keyboard is here
    property bool walOnly: false
    property var usage: ["", ""]  // the size and the writes
    readonly property bool branch: kind === KeyTree.Branch
    readonly property string countText: keys < 0 ? "" : qsTr("%Ln keys", "", keys)
    readonly property bool isData: true
    signal picked()
    signal ticked()
    signal menuRequested(at: point)

    // The bytes that are no text, in a second colour.
    function markup(text: string): string {
        const safe = text.replace(/&/g, "&amp;").replace(/</g, "&lt;").replace(/ /g, "&nbsp;")
        return safe.replace(/\\(\\|n|t|r|x[0-9a-f]{2})/g,
            one => one === "\\\\" ? one : "<font color=\"" + Theme.color.warning + "\">" + one + "</font>")
    }

    radius: Theme.radiusSmall
    color: current ? Theme.color.selection : chosen > 0 || hover.hovered ? Theme.color.hover : "transparent"
    border.width: pointed ? 2 : current ? 1 : 0
    border.color: Theme.color.accent
    Accessible.role: Accessible.TreeItem
    Accessible.name: fullName
    Accessible.description: branch ? countText : value
    Accessible.onPressAction: picked()

    HoverHandler { id: hover }
    TapHandler { longPressThreshold: 0.7; onTapped: row.picked() }  // it ends before the menu opens
    MenuGesture { onRequested: at => row.menuRequested(at) }

    TickBox {
        id: box
        anchors.verticalCenter: parent.verticalCenter
        x: row.table.places[0].x
        visible: row.kind !== KeyTree.More
        ticked: row.chosen === 1
        covered: row.chosen === 2
        partly: row.partly
        name: row.fullName
        onClicked: row.ticked()
    }
    TextLabel {
        id: arrow
        x: box.x + box.width + Theme.gapSmall + 2 + row.depth * 12 * Theme.u
        width: 16 * Theme.u
        height: parent.height
        text: !row.branch ? "" : row.open ? "▾" : "▸"
        isData: true
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        id: label
        // Without values, a name also takes the room that its row's count leaves free.
        readonly property real end: !valueCell.visible && !row.later && !row.laterUnknown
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
        font.pixelSize: Theme.smallSize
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
        id: valueCell
        x: row.table.places[1].x
        width: row.table.places[1].width
        height: parent.height
        visible: width > 0
        clip: true
        TextLabel {
            width: Math.max(0, parent.width - (leaseMark.visible ? leaseMark.width + Theme.gapSmall : 0))
            height: parent.height
            text: row.branch ? "" : row.value
            isData: true
            fixed: true
            quiet: true
            font.pixelSize: Theme.smallSize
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
    NumberCell {
        at: row.table.places[4]
        text: row.usage[0]
    }
    NumberCell {
        at: row.table.places[5]
        text: row.usage[1]
        quiet: true
    }
    TableCell {
        id: number
        at: row.table.places[3]
        text: row.branch ? (row.keys < 0 ? "…" : row.keys.toLocaleString(Qt.locale("en_US"), "f", 0))
            : row.kind === KeyTree.Key && row.version === 0 ? `${row.modified || "?"}` : row.walOnly ? "WAL" : ""
        isData: true
        fixed: true
        color: row.walOnly ? Theme.color.warning : Theme.color.dim
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        x: row.table.places[2].x
        height: parent.height
        visible: row.later || row.laterUnknown
        text: row.later ? "◆" : "?"
        isData: true
        color: Theme.color.warning
        font.pixelSize: Theme.smallSize
        HoverHandler { id: laterHover }
        Hint {
            text: row.doubtful ? qsTr("The files do not prove what this was at that revision, or that it existed.")
                : qsTr("Later changes are unknown, because there are too many keys to check or a read failed.")
            shown: laterHover.hovered && row.laterUnknown
        }
    }
}
