// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is selected, under all its names: message, log entry, WAL record, revision, watch event. A click selects that one and
// opens the tab that shows it; a dashed chip says why there is nothing to open. The last button traces the write through
// the cluster, at the foot of the inspector. Nothing is selected: it takes no room.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Theme

Flow {
    id: root

    required property Session session
    readonly property var chips: visible ? session.links.chips : []
    readonly property real inset: 1.25 * Theme.gapLarge  // of a chip, both sides
    // The arrows between the chips are left out where they would make a second line.
    readonly property real whole: chips.reduce((sum, chip) => sum + metrics.advanceWidth(chip.text) + inset + spacing, metrics.height * 4)
    readonly property real arrow: metrics.advanceWidth("↔") + 2 * spacing
    readonly property bool arrows: whole + 4 * arrow <= width

    visible: session.selection.any
    spacing: Theme.gapSmall
    Accessible.role: Accessible.Grouping
    Accessible.name: qsTr("Items linked to the selection")

    FontMetrics { id: metrics; font.family: Theme.sans; font.pixelSize: Theme.smallSize; font.weight: Font.DemiBold }

    component Name: Item {
        id: chip
        property alias text: label.text
        property string hint
        property bool known: true
        property bool chosen: false
        signal clicked()
        function press() {
            if (known)
                clicked()
        }
        // It does not become narrower while something is selected: so the next one stays under the pointer.
        readonly property real wanted: Math.ceil(label.implicitWidth + root.inset)
        property real most: 0
        onWantedChanged: most = Math.max(most, wanted)
        Connections {
            target: root
            function onVisibleChanged() { chip.most = chip.wanted }
        }
        width: Math.max(most, wanted)
        height: Theme.controlHeight * 0.82
        activeFocusOnTab: true
        Accessible.role: Accessible.Button
        Accessible.name: text
        Accessible.description: hint
        Keys.onSpacePressed: press()
        Keys.onReturnPressed: press()
        Rectangle {
            anchors.fill: parent
            visible: chip.known || chip.activeFocus
            radius: height / 2
            color: chip.chosen ? Theme.color.accent : area.containsMouse ? Theme.color.hover : "transparent"
            border.width: chip.activeFocus ? 2 : 1
            border.color: chip.activeFocus && chip.chosen ? Theme.color.text : chip.known ? Theme.color.accent : Theme.color.strongLine
        }
        DashedFrame { anchors.fill: parent; visible: !chip.known; radius: height / 2; color: Theme.color.strongLine }
        TextLabel {
            id: label
            anchors.centerIn: parent
            color: chip.chosen ? Theme.color.onAccent : chip.known ? Theme.color.text : Theme.color.dim
            font.pixelSize: Theme.smallSize
            font.weight: chip.chosen ? Font.DemiBold : Font.Normal
        }
        MouseArea { id: area; anchors.fill: parent; hoverEnabled: true; onClicked: chip.press() }
        Hint { text: chip.hint; shown: area.containsMouse && chip.hint.length > 0 }
    }

    Repeater {
        model: 5  // so that a chip keeps the focus when their texts change
        Row {
            id: place
            required property int index
            readonly property var name: root.chips[index] ?? {text: "", hint: "", known: false, chosen: false}
            spacing: Theme.gapSmall
            TextLabel { visible: place.index > 0 && root.arrows; height: link.height; text: "↔"; isData: true; quiet: true; font.pixelSize: Theme.smallSize; Accessible.ignored: true }
            Name {
                id: link
                text: place.name.text
                hint: place.name.hint
                known: place.name.known
                chosen: place.name.chosen
                onClicked: root.session.links.choose(place.index)
            }
        }
    }
    PushButton {
        visible: root.session.links.isWrite
        small: true
        text: qsTr("Trace")
        hint: qsTr("Trace this write from the client's request to the watch event")
        checked: root.session.links.traced
        onClicked: root.session.links.traced = !root.session.links.traced
    }
}
