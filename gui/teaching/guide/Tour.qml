// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A minute's way through the window: each stop frames one part of it and says what it is for. The cluster runs on.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

ModalPopup {
    id: root

    // {item, title, text}, in their order. Those whose item is not shown are left out when the tour begins.
    property var stops: []
    property var way: []
    property int at: 0
    readonly property var stop: way[at] ?? {title: "", text: ""}
    property rect frame  // of the part, in the window

    function begin() {
        way = stops.filter(one => one.item && one.item.visible && one.item.width > 0)
        at = 0
        open()
    }
    function go(by: int) {
        if (at + by >= way.length)
            close()
        else
            at = Math.max(0, at + by)
    }
    function look() {
        const item = stop.item
        if (!item)
            return
        const place = item.mapToItem(null, 0, 0)
        frame = Qt.rect(place.x, place.y, item.width, item.height)
    }
    onStopChanged: look()
    onOpened: { look(); on.forceActiveFocus(Qt.TabFocusReason) }

    title: qsTr("One-minute tour")
    width: parent.Window.width
    height: parent.Window.height
    dim: false
    closePolicy: T.Popup.CloseOnEscape
    // Once the window has laid out its parts anew.
    onWidthChanged: after.ask()
    onHeightChanged: after.ask()
    Later { id: after; onDue: root.look() }

    contentItem: Item {
        id: area
        // All around the part is dimmed.
        Repeater {
            model: [Qt.rect(0, 0, area.width, root.frame.y),
                    Qt.rect(0, root.frame.y + root.frame.height, area.width, area.height - root.frame.y - root.frame.height),
                    Qt.rect(0, root.frame.y, root.frame.x, root.frame.height),
                    Qt.rect(root.frame.x + root.frame.width, root.frame.y, area.width - root.frame.x - root.frame.width, root.frame.height)]
            Rectangle {
                required property rect modelData
                x: modelData.x
                y: modelData.y
                width: Math.max(0, modelData.width)
                height: Math.max(0, modelData.height)
                color: Theme.color.scrim
            }
        }
        Rectangle {
            x: root.frame.x - border.width
            y: root.frame.y - border.width
            width: root.frame.width + 2 * border.width
            height: root.frame.height + 2 * border.width
            color: "transparent"
            border.width: 2
            border.color: Theme.color.accent
            radius: Theme.radius
        }
        Card {
            id: card
            readonly property real below: area.height - root.frame.y - root.frame.height
            width: Math.min(460 * Theme.u, area.width - 2 * Theme.gapLarge)
            height: words.height + 2 * Theme.gapLarge
            // Under the part or above it, where more room is; it may cover an edge of the part.
            x: Math.max(Theme.gapLarge, Math.min(area.width - width - Theme.gapLarge, root.frame.x + (root.frame.width - width) / 2))
            y: below >= root.frame.y ? Math.min(root.frame.y + root.frame.height + Theme.gapLarge, area.height - height - Theme.gapLarge)
                                     : Math.max(Theme.gapLarge, root.frame.y - height - Theme.gapLarge)
            border.color: Theme.color.accent
            Column {
                id: words
                x: Theme.gapLarge
                y: Theme.gapLarge
                width: parent.width - 2 * x
                spacing: Theme.gap
                Accessible.role: Accessible.StaticText
                Accessible.name: qsTr("%1. %2").arg(root.stop.title).arg(root.stop.text)
                TextLabel { width: parent.width; text: root.stop.title; font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold; wrapMode: Text.Wrap; elide: Text.ElideNone }
                TextLabel { width: parent.width; text: root.stop.text; wrapMode: Text.Wrap; elide: Text.ElideNone }
                Item {
                    width: parent.width
                    height: Theme.controlHeight
                    TextLabel { anchors.verticalCenter: parent.verticalCenter; text: qsTr("%1 of %2").arg(root.at + 1).arg(root.way.length); quiet: true }
                    Row {
                        anchors.right: parent.right
                        spacing: Theme.gap
                        PushButton { text: qsTr("End"); visible: root.at + 1 < root.way.length; onClicked: root.close() }
                        PushButton { text: qsTr("← Back"); enabled: root.at > 0; onClicked: root.go(-1) }
                        PushButton {
                            id: on
                            objectName: "tourNext"
                            focus: true
                            primary: true
                            text: root.at + 1 < root.way.length ? qsTr("Next →") : qsTr("Done")
                            onClicked: root.go(1)
                            Keys.onReturnPressed: root.go(1)
                            Keys.onEnterPressed: root.go(1)
                        }
                    }
                }
            }
        }
        Keys.onRightPressed: root.go(1)
        Keys.onLeftPressed: root.go(-1)
    }
    // Presenter remotes send these.
    Shortcut { enabled: root.opened; sequence: "PgDown"; onActivated: root.go(1) }
    Shortcut { enabled: root.opened; sequence: "PgUp"; onActivated: root.go(-1) }
}
