// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CourseSection shows a chapter, or the results of a search, as a heading above a grid of cards.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Browser
import Raftarium.Theme

Column {
    id: root

    required property var section  // {number, title, summary, keys}
    required property var items    // see CourseCatalog
    required property CourseProgress progress
    required property int columns
    required property string currentKey
    signal clicked(string key)
    signal activated(string key)

    // Returns the top and bottom of a card in this section's coordinates. The first row includes the heading.
    function extentOf(position: int): point {
        const row = Math.floor(position / columns)
        const top = grid.y + row * (grid.cardHeight + grid.spacing)
        return Qt.point(row === 0 ? 0 : top, top + grid.cardHeight)
    }
    function layOut() {
        grid.forceLayout()
        forceLayout()
    }

    spacing: 1.5 * Theme.gap

    Item {
        width: root.width
        height: heading.height

        Column {
            id: heading
            width: parent.width - count.width - Theme.gap

            WrappedLabel {
                text: root.section.number > 0 ? `${root.section.number}  ${root.section.title}` : root.section.title
                isData: true
                font.pixelSize: Theme.titleSize
                font.weight: Font.DemiBold
                Accessible.role: Accessible.Heading
            }
            WrappedLabel {
                visible: text.length > 0
                text: root.section.summary
                isData: true
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
        TextLabel {
            id: count
            anchors.right: parent.right
            anchors.bottom: parent.bottom
            text: qsTr("%1 of %2 done").arg(root.progress.countDone(root.section.keys)).arg(cards.count)
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
    Grid {
        id: grid

        readonly property real cardHeight: Math.ceil(Math.max(0, ...Array.from(children, card => card.implicitHeight)))

        columns: root.columns
        spacing: Math.round(1.5 * Theme.gap)

        Repeater {
            id: cards
            model: root.section.keys

            CourseCard {
                required property string modelData

                width: Math.floor((root.width + grid.spacing) / root.columns - grid.spacing)
                height: grid.cardHeight
                item: root.items[modelData]
                current: modelData === root.currentKey
                done: root.progress.isDone(modelData)
                resumeStep: root.progress.resumeStep(modelData)
                onClicked: root.clicked(modelData)
                onActivated: root.activated(modelData)
            }
        }
    }
}
