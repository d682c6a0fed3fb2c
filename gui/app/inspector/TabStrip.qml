// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The names of the tabs in one line, in their order. What has no room stands in "n more", never the open one. They move only
// to show one that was not in sight, so that a click finds each where it was. Left and Right go from one to the next.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Item {
    id: root

    property var titles: []
    property int current: 0
    property bool canSplit: false  // a second tab can stand beside this one
    property bool split: false     // and does
    signal chosen(int tab)
    signal besideAsked()

    readonly property real spacing: Theme.gapLarge + 2
    function widthOf(text: string): real { return metrics.height > 0 ? Math.ceil(metrics.advanceWidth(text)) + 1 : 0 }  // again when the font changes
    readonly property var widths: titles.map(title => widthOf(title))
    readonly property real room: width - 2 * Theme.gapLarge - (canSplit ? splitter.width + Theme.gap : 0)
    readonly property real whole: widths.reduce((sum, one) => sum + one + spacing, -spacing)
    // The first and the last that are shown.
    property int first: 0
    readonly property var range: [first, lastFrom(first)]
    function lastFrom(first: int): int {
        const left = whole <= room ? whole : room - more.implicitWidth - spacing
        let last = first, used = widths[first]
        while (last + 1 < titles.length && used + spacing + widths[last + 1] <= left)
            used += spacing + widths[++last]
        return last
    }
    function keepInSight() {
        let wanted = whole <= room ? 0 : Math.min(first, current)
        while (wanted < current && lastFrom(wanted) < current)
            ++wanted
        while (wanted > 0 && lastFrom(wanted - 1) === titles.length - 1)  // no room is left over at the end
            --wanted
        first = wanted
    }
    onCurrentChanged: keepInSight()
    onRoomChanged: keepInSight()
    onWidthsChanged: keepInSight()
    readonly property int hidden: titles.length - 1 - range[1] + range[0]

    implicitHeight: Theme.controlHeight + Theme.gapSmall * 2
    height: implicitHeight

    FontMetrics { id: metrics; font.family: Theme.sans; font.pixelSize: Theme.bodySize; font.weight: Font.DemiBold }

    Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line }
    Row {
        x: Theme.gapLarge
        height: parent.height
        Accessible.role: Accessible.PageTabList
        Repeater {
            model: root.titles.length
            Item {
                id: tab
                required property int index
                readonly property bool selected: index === root.current
                readonly property bool inSight: index >= root.range[0] && index <= root.range[1]
                width: root.widths[index] + root.spacing
                height: root.height
                visible: inSight
                activeFocusOnTab: selected || activeFocus
                Accessible.role: Accessible.PageTab
                Accessible.name: root.titles[index]
                Accessible.selected: selected
                Keys.onLeftPressed: root.step(-1)
                Keys.onRightPressed: root.step(1)
                onSelectedChanged: if (selected && root.moving) forceActiveFocus(Qt.TabFocusReason)
                TextLabel {
                    anchors.verticalCenter: parent.verticalCenter
                    text: root.titles[tab.index]
                    quiet: !tab.selected && !area.containsMouse
                    font.weight: tab.selected ? Font.DemiBold : Font.Normal
                }
                Rectangle {
                    anchors.bottom: parent.bottom
                    width: root.widths[tab.index]
                    height: tab.activeFocus ? 4 : 2
                    color: Theme.color.accent
                    visible: tab.selected
                }
                MouseArea {
                    id: area
                    anchors { fill: parent; leftMargin: -root.spacing / 2; rightMargin: root.spacing / 2 }
                    hoverEnabled: true
                    onClicked: root.chosen(tab.index)
                }
            }
        }
    }
    property bool moving: false  // by the arrow keys, so that the focus goes along
    function step(by: int) {
        moving = true
        chosen((current + by + titles.length) % titles.length)
        moving = false
    }

    PushButton {
        id: more
        anchors { right: splitter.visible ? splitter.left : parent.right; rightMargin: splitter.visible ? Theme.gapSmall : Theme.gapLarge; verticalCenter: parent.verticalCenter }
        visible: root.hidden > 0
        text: qsTr("%n more ▾", "", root.hidden)
        onClicked: menu.popup(more, 0, more.height)
        background: Rectangle {
            radius: Theme.radiusSmall
            color: more.hovered ? Theme.color.hover : "transparent"
            border.width: more.visualFocus ? 2 : 0
            border.color: Theme.color.accent
        }
        leftPadding: Theme.gapSmall
        rightPadding: Theme.gapSmall
        implicitWidth: root.widthOf(qsTr("%n more ▾", "", 10)) + 2 * Theme.gapSmall
    }
    PaneButton {
        id: splitter
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        visible: root.canSplit
        part: Qt.rect(0.55, 0, 0.45, 1)
        shown: root.split
        hint: root.split ? qsTr("Show one tab (B)") : qsTr("Show two tabs side by side (B)")
        onClicked: root.besideAsked()
    }
    PopupMenu {
        id: menu
        Repeater {
            model: root.titles.length
            MenuEntry {
                required property int index
                text: root.titles[index]
                visible: index < root.range[0] || index > root.range[1]
                onTriggered: root.chosen(index)
            }
        }
    }
}
