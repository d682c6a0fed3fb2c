// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TabStrip shows the tabs in one line, and they never move. Those without room are in a menu, whose button takes the
// name of the open tab if that is one of them. Left and Right go from one tab to the next.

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
    readonly property int shown: {
        const left = whole <= room ? whole : room - more.implicitWidth - spacing
        let count = 0, used = -spacing
        while (count < titles.length && used + spacing + widths[count] <= left)
            used += spacing + widths[count++]
        return count
    }
    readonly property int hidden: titles.length - shown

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
                readonly property bool inSight: index < root.shown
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
        readonly property bool selected: root.current >= root.shown
        text: selected ? qsTr("%1 ▾").arg(root.titles[root.current]) : qsTr("%n more ▾", "", root.hidden)
        onSelectedChanged: if (selected && root.moving) forceActiveFocus(Qt.TabFocusReason)
        Keys.onLeftPressed: root.step(-1)
        Keys.onRightPressed: root.step(1)
        onClicked: menu.popup(more, 0, more.height)
        background: Rectangle {
            radius: Theme.radiusSmall
            color: more.hovered ? Theme.color.hover : "transparent"
            border.width: more.visualFocus ? 2 : 0
            border.color: Theme.color.accent

            Rectangle {
                y: (root.height + more.height) / 2 - height
                width: more.width
                height: 2
                visible: more.selected
                color: Theme.color.accent
            }
        }
        leftPadding: Theme.gapSmall
        rightPadding: Theme.gapSmall
        implicitWidth: Math.max(root.widthOf(qsTr("%n more ▾", "", 10)), Math.max(...root.widths) + root.widthOf(" ▾"))
                       + 2 * Theme.gapSmall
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
                offered: index >= root.shown
                ticked: index === root.current
                onTriggered: root.chosen(index)
            }
        }
    }
}
