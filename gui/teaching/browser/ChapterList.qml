// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChapterList is the browser's table of contents. It shows the progress in each chapter.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Browser
import Raftarium.Theme

ScrollPane {
    id: root

    required property var chapters  // see CourseSection
    required property CourseProgress progress
    property int current: -1
    signal chosen(int index)

    contentHeight: list.height
    activeFocusOnTab: true
    Accessible.role: Accessible.List
    Accessible.name: qsTr("Chapters")
    Keys.onUpPressed: chosen(Math.max(0, current - 1))
    Keys.onDownPressed: chosen(Math.min(chapters.length - 1, current + 1))
    onCurrentChanged: scrollTo((current + 0.5) * contentHeight / Math.max(1, chapters.length) - height / 2)

    Column {
        id: list
        width: root.innerWidth
        spacing: 2 * Theme.u

        Repeater {
            model: root.chapters

            Rectangle {
                id: row

                required property int index
                required property var modelData
                readonly property bool selected: index === root.current
                readonly property bool isData: true  // the accessible name comes from a content file

                width: list.width
                height: pips.y + pips.height + 1.25 * Theme.gap
                radius: Theme.radiusSmall
                color: selected || area.containsMouse ? Theme.color.hover : "transparent"
                border.width: root.activeFocus && index === Math.max(0, root.current) ? 2 : 0
                border.color: Theme.color.accent
                Accessible.role: Accessible.ListItem
                Accessible.name: modelData.title
                Accessible.onPressAction: root.chosen(index)

                TextLabel {
                    x: Theme.gap
                    anchors.baseline: title.baseline
                    text: row.modelData.number > 0 ? row.modelData.number : ""
                    isData: true
                    color: row.selected ? Theme.color.accent : Theme.color.dim
                    font.weight: Font.DemiBold
                }
                WrappedLabel {
                    id: title
                    x: Theme.gap + 1.3 * Theme.bodySize
                    y: Theme.gap
                    width: row.width - x - Theme.gap
                    text: row.modelData.title
                    isData: true
                    color: row.selected ? Theme.color.accent : Theme.color.text
                }
                ProgressPips {
                    id: pips
                    x: title.x
                    y: title.y + title.height + Theme.gapSmall
                    width: title.width
                    keys: row.modelData.keys
                    progress: root.progress
                }
                MouseArea {
                    id: area
                    anchors.fill: parent
                    hoverEnabled: true
                    onClicked: root.chosen(row.index)
                }
            }
        }
    }
}
