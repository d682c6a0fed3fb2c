// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.Menu {
    id: control

    property string heading
    property bool offered: true  // as a submenu; otherwise it is left out
    property real minWidth: 224 * Theme.u

    implicitWidth: {
        let wanted = minWidth
        for (let i = 0; i < count; ++i)
            wanted = Math.max(wanted, itemAt(i).implicitWidth)
        return wanted + leftPadding + rightPadding
    }
    implicitHeight: contentItem.implicitHeight + topPadding + bottomPadding
    topPadding: heading.length > 0 ? Theme.bodySize * 2.1 : Theme.gapSmall
    bottomPadding: Theme.gapSmall
    leftPadding: Theme.gapSmall
    rightPadding: Theme.gapSmall
    margins: Theme.gap
    overlap: 1

    delegate: MenuEntry {}
    onOfferedChanged: updateEntry()
    onParentChanged: updateEntry()

    function openAt(inWindow: point) { popup(parent, parent.mapFromItem(null, inWindow.x, inWindow.y)) }
    // Unlike implicitHeight, this is right before the menu opens.
    function offeredHeight(): real {
        let height = topPadding + bottomPadding
        for (let i = 0; i < count; ++i) {
            const entry = itemAt(i) as MenuEntry
            height += entry === null ? Theme.gap : entry.offered ? Theme.controlHeight : 0
        }
        return height
    }
    // The parent of a submenu is its entry in the outer menu.
    function updateEntry() {
        const entry = parent as MenuEntry
        if (entry !== null && entry.subMenu === control)
            entry.offered = offered
    }
    contentItem: ListView {
        implicitHeight: contentHeight
        model: control.contentModel
        interactive: contentHeight > height + 1  // in a low window
        clip: interactive
        currentIndex: control.currentIndex
    }
    background: Rectangle {
        color: Theme.color.panel
        border.color: Theme.color.strongLine
        radius: Theme.radius
        TextLabel {
            x: Theme.gapSmall + Theme.gap  // where the entries' text begins
            y: Theme.gap
            width: parent.width - 2 * x
            text: control.heading
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
