// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One lease: a ring that drains until its time is over, its id and how many keys it has.
import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Rectangle {
    id: root

    required property leaseRow row
    property bool isChosen: false
    readonly property bool ending: row.counted && row.left < row.ttl * 0.2
    signal chosen()

    implicitHeight: ring.height + 2 * Theme.gap + 3.4 * Theme.smallSize
    radius: Theme.radiusSmall
    color: isChosen ? Theme.color.selection : over.hovered ? Theme.color.hover : Theme.color.sunken
    border.width: activeFocus ? 2 : 1
    border.color: isChosen || activeFocus ? Theme.color.accent : Theme.color.line
    activeFocusOnTab: true
    Accessible.role: Accessible.RadioButton
    Accessible.name: qsTr("Lease %1").arg(row.name)
    Accessible.description: row.counted ? qsTr("%1 s of %2 s remaining").arg(Math.ceil(row.left)).arg(row.ttl) : ""
    Accessible.checked: isChosen
    Keys.onSpacePressed: chosen()
    Keys.onReturnPressed: chosen()
    HoverHandler { id: over }
    TapHandler { onTapped: root.chosen() }

    ShareRing {
        id: ring
        anchors { horizontalCenter: parent.horizontalCenter; top: parent.top; topMargin: Theme.gap }
        width: 76 * Theme.u
        height: width
        thickness: 6 * Theme.u
        share: root.row.counted && root.row.ttl > 0 ? root.row.left / root.row.ttl : 0
        ink: root.ending ? Theme.color.warning : Theme.color.accent
        track: Theme.color.track
    }
    TextLabel {
        anchors.centerIn: ring
        text: root.row.counted ? Math.ceil(root.row.left) : "–"
        isData: true
        fixed: true
        font.pixelSize: Theme.titleSize
        font.weight: Font.DemiBold
        color: root.ending ? Theme.color.warning : Theme.color.text
    }
    Column {
        anchors { top: ring.bottom; topMargin: Theme.gapSmall; left: parent.left; right: parent.right; margins: Theme.gapSmall }
        TextLabel {
            width: parent.width
            horizontalAlignment: Text.AlignHCenter
            text: root.row.name
            isData: true
            fixed: true
            elide: Text.ElideMiddle
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            width: parent.width
            horizontalAlignment: Text.AlignHCenter
            text: root.row.keys >= 0 ? qsTr("of %1 s · %n keys", "", root.row.keys).arg(root.row.ttl) : qsTr("of %1 s").arg(root.row.ttl)
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
