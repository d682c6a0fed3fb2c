// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lessons in the order of the course, and beside them what the one at hand teaches, with a plan for a class hour.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Lessons
import Raftarium.Theme

T.Popup {
    id: root

    required property LessonPlayer lessons  // null when the program ends
    readonly property var all: Array.from(lessons?.catalog.lessons ?? [])
    readonly property var chosen: all[list.currentIndex] ?? ({})

    function begin(step: int) {
        const name = chosen.name
        close()
        lessons.open(name, step)
    }

    parent: T.Overlay.overlay
    // In Qt 6.4 the overlay may still have an earlier size of the window.
    x: Math.round((parent.Window.width - width) / 2)
    y: Math.round((parent.Window.height - height) / 2)
    width: Math.min(1040 * Theme.u, parent.Window.width - 2 * Theme.gapLarge)
    height: Math.min(820 * Theme.u, parent.Window.height - 2 * Theme.gapLarge)
    modal: true
    focus: true
    padding: Theme.gapLarge
    T.Overlay.modal: Rectangle { color: Theme.color.scrim }
    background: Card {}
    // At the one that is open, else at the first that was not taken yet.
    onAboutToShow: {
        const at = all.findIndex(lesson => lessons.active ? lesson.name === lessons.name : !lesson.done)
        list.currentIndex = Math.max(0, at)
        list.positionViewAtIndex(list.currentIndex, ListView.Center)
    }
    onOpened: list.forceActiveFocus()

    contentItem: Item {
        TextLabel { id: title; text: qsTr("Lessons"); font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold }
        Toggle {
            id: fewer
            anchors { right: parent.right; verticalCenter: title.verticalCenter }
            width: 19 * Theme.bodySize
            text: qsTr("Quick mode: fewer pauses")
            checked: root.lessons?.catalog.fewerStops ?? false
            onClicked: root.lessons.catalog.fewerStops = !root.lessons.catalog.fewerStops
        }
        TextLabel {
            id: note
            anchors { top: title.bottom; topMargin: Theme.gapSmall }
            width: parent.width
            text: qsTr("Each lesson runs a separate cluster of real processes. Your own cluster is restored afterward.")
            quiet: true
        }
        ListView {
            id: list
            objectName: "lessonList"
            anchors { left: parent.left; top: note.bottom; topMargin: Theme.gapLarge; bottom: parent.bottom }
            width: parent.width * 0.46
            model: root.all
            clip: true
            focus: true
            activeFocusOnTab: true
            keyNavigationEnabled: true
            highlightMoveDuration: 0
            boundsBehavior: Flickable.StopAtBounds
            Keys.onReturnPressed: root.begin(1)
            Keys.onSpacePressed: root.begin(1)
            delegate: Rectangle {
                id: row
                required property int index
                required property var modelData
                readonly property bool here: ListView.isCurrentItem
                width: list.width
                height: Theme.controlHeight
                radius: Theme.radiusSmall
                color: here ? Theme.color.selection : area.containsMouse ? Theme.color.hover : "transparent"
                border.width: here && list.activeFocus ? 2 : 0
                border.color: Theme.color.accent
                Accessible.role: Accessible.ListItem
                Accessible.name: modelData.title
                Accessible.description: modelData.about

                TextLabel { id: number; x: Theme.gap; anchors.verticalCenter: parent.verticalCenter; width: 2.6 * Theme.bodySize; text: row.modelData.label; isData: true; fixed: true; quiet: true }
                TextLabel { anchors { left: number.right; right: taken.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter } text: row.modelData.title; font.weight: row.here ? Font.DemiBold : Font.Normal }
                TextLabel {
                    id: taken
                    anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                    text: row.modelData.done ? "✓" : qsTr("%1 min").arg(row.modelData.minutes)
                    isData: row.modelData.done
                    quiet: !row.modelData.done
                    color: row.modelData.done ? Theme.color.accent : Theme.color.dim
                    Accessible.name: row.modelData.done ? qsTr("completed") : text
                }
                MouseArea {
                    id: area
                    anchors.fill: parent
                    hoverEnabled: true
                    onClicked: list.currentIndex = row.index
                    onDoubleClicked: root.begin(1)
                }
            }
        }
        LessonAbout {
            anchors { left: list.right; leftMargin: Theme.gapLarge; right: parent.right; top: list.top; bottom: parent.bottom }
            lesson: root.chosen
            onBegun: step => root.begin(step)
        }
    }
}
