// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This list offers the rules that can be disabled, each as a question.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Laboratory
import Raftarium.Theme

T.Popup {
    id: root

    required property Laboratory laboratory  // null during shutdown

    function begin(name: string) {
        close()
        laboratory.open(name)
    }

    parent: T.Overlay.overlay
    x: Math.round((parent.Window.width - width) / 2)
    y: Math.round((parent.Window.height - height) / 2)
    width: Math.min(820 * Theme.u, parent.Window.width - 2 * Theme.gapLarge)
    height: Math.min(820 * Theme.u, parent.Window.height - 2 * Theme.gapLarge)
    modal: true
    focus: true
    padding: Theme.gapLarge
    T.Overlay.modal: Rectangle { color: Theme.color.scrim }
    background: Card {}
    onOpened: list.forceActiveFocus()

    contentItem: Item {
        TextLabel { id: title; text: qsTr("Break Raft"); font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold }
        TextLabel {
            id: note
            anchors { top: title.bottom; topMargin: Theme.gapSmall }
            width: parent.width
            text: qsTr("Why does Raft need each of its rules? Turn one off and step through the consequences on real processes. Your own cluster is restored afterward.")
            quiet: true
            wrapMode: Text.Wrap
            elide: Text.ElideNone
        }
        ListView {
            id: list
            objectName: "laboratoryList"
            anchors { left: parent.left; right: parent.right; top: note.bottom; topMargin: Theme.gapLarge; bottom: parent.bottom }
            model: root.laboratory?.schedules ?? null
            clip: true
            focus: true
            activeFocusOnTab: true
            keyNavigationEnabled: true
            highlightMoveDuration: 0
            boundsBehavior: Flickable.StopAtBounds
            Keys.onReturnPressed: root.begin((currentItem as Choice).row.name)
            Keys.onSpacePressed: root.begin((currentItem as Choice).row.name)
            delegate: Choice {}
        }
    }

    component Choice: Rectangle {
        id: choice
        required property int index
        required property scheduleRow row
        readonly property bool here: ListView.isCurrentItem
        width: ListView.view?.width ?? 0
        height: texts.height + 2 * Theme.gap
        radius: Theme.radiusSmall
        color: here ? Theme.color.selection : over.hovered ? Theme.color.hover : "transparent"
        border.width: here && ListView.view.activeFocus ? 2 : 0
        border.color: Theme.color.accent
        Accessible.role: Accessible.Button
        Accessible.name: row.title
        Accessible.description: row.about
        Column {
            id: texts
            x: Theme.gap
            y: Theme.gap
            width: parent.width - 2 * Theme.gap
            spacing: 2 * Theme.u
            TextLabel { width: parent.width; text: choice.row.title; font.weight: Font.DemiBold }
            TextLabel {
                width: parent.width
                text: qsTr("Disabled rule: %1").arg(choice.row.rule)
                quiet: true
            }
            TextLabel { width: parent.width; visible: text.length > 0; text: choice.row.about; wrapMode: Text.Wrap; elide: Text.ElideNone }
        }
        HoverHandler { id: over }
        TapHandler { onTapped: root.begin(choice.row.name) }
    }
}
