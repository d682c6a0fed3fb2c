// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One step that makes room: its number, what it does, the store as it will be after it, and what it brought.
import QtQuick
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property int number
    required property string title
    required property string effect
    property storeUsage bar  // as it will be; empty: that is not known, or it changes no sizes
    property real bytes: 1
    property string brought
    property string button
    property bool isNext: false
    property bool possible: true
    default property alias more: column.data
    signal chosen()

    implicitHeight: Math.max(column.implicitHeight, act.height)

    Rectangle {
        id: badge
        y: 2 * Theme.u
        width: 24 * Theme.u
        height: width
        radius: width / 2
        color: root.isNext ? Theme.color.accent : "transparent"
        border.width: 1
        border.color: root.isNext ? Theme.color.accent : Theme.color.strongLine
        TextLabel {
            anchors.centerIn: parent
            text: root.number
            isData: true
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold
            color: root.isNext ? Theme.color.onAccent : Theme.color.dim
        }
    }
    PushButton {
        id: act
        anchors.right: parent.right
        visible: root.button.length > 0
        text: root.button
        primary: root.isNext
        enabled: root.possible
        onClicked: root.chosen()
    }
    Column {
        id: column
        x: badge.width + Theme.gap
        width: parent.width - x
        spacing: Theme.gapSmall
        readonly property real besideButton: width - (act.visible ? act.width + Theme.gap : 0)
        TextLabel { width: column.besideButton; text: root.title; font.weight: Font.DemiBold }
        TextLabel { width: column.besideButton; text: root.effect; quiet: true; wrapMode: Text.Wrap; elide: Text.ElideNone; font.pixelSize: Theme.smallSize }
        FillBar { visible: root.bar.size > 0; width: parent.width; height: 12 * Theme.u; bar: root.bar; bytes: root.bytes }
        TextLabel { width: parent.width; visible: text.length > 0; text: root.brought; color: Theme.color.accent; font.pixelSize: Theme.smallSize }
    }
}
