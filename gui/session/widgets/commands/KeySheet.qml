// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeySheet lists the keys that work now.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

ModalPopup {
    id: root
    required property CommandList commands

    objectName: "keySheet"

    title: qsTr("Keyboard shortcuts")
    padding: Theme.gapLarge * 1.5
    // This popup does not take its size from its content by itself.
    implicitWidth: contentItem.implicitWidth + leftPadding + rightPadding
    implicitHeight: contentItem.implicitHeight + topPadding + bottomPadding
    background: Card {}
    onOpened: sheet.forceLayout()  // its rows exist only while it is visible

    property var columns: []  // each is a list of {title, rows}
    // There are three columns if the window is wide enough. In a small window, everything shrinks.
    onAboutToShow: {
        const listed = commands.all.filter(command => commands.keysOf(command).length > 0)
        const groups = Array.from(new Set(listed.map(command => command.group.title)), title => ({
            title, rows: listed.filter(command => command.group.title === title).map(rowOf)}))
        const filled = parent.Window.width > 1.2 * parent.Window.height ? [[], [], []] : [[], []]
        const length = column => column.reduce((sum, group) => sum + group.rows.length + 2, 0)
        groups.forEach(group => filled.reduce((a, b) => length(b) < length(a) ? b : a).push(group))
        columns = filled
    }
    function rowOf(command: var): var {
        const keys = commands.keysOf(command)
        // Some keyboards need these in place of ?, Ctrl++ and Return.
        const labels = keys.filter(key => key !== "Shift+?" && key !== "Ctrl+=" && key !== "Enter")
            .map(key => command.keyLabel(key).replace(/\+(?=[^\w])/, " + "))
        const isRange = keys.length > 2 && keys[0].length === keys[keys.length - 1].length
        const label = isRange ? `${labels[0]} … ${keys[keys.length - 1].slice(-1)}` : labels.slice(0, 2).join("  ")
        return {keys, label, title: command.title}
    }
    readonly property real room: parent === null ? 0 : parent.Window.height - 2 * Theme.gap - topPadding - bottomPadding
    contentItem: Item {
        implicitWidth: sheet.width * sheet.scale
        implicitHeight: sheet.height * sheet.scale
        Row {
            id: sheet
            spacing: 2 * Theme.gapLarge
            scale: Math.min(1, root.room / height,
                (root.room > 0 ? root.parent.Window.width - 2 * Theme.gap - 2 * root.padding : width) / width)
            transformOrigin: Item.TopLeft
            Repeater {
                model: root.visible ? root.columns : []
                Column {
                    id: column
                    required property var modelData
                    spacing: Theme.gapLarge
                    Repeater {
                        model: column.modelData
                        Column {
                            id: group
                            required property var modelData
                            spacing: Theme.gapSmall
                            TextLabel {
                                text: group.modelData.title
                                font.pixelSize: Theme.titleSize
                                font.weight: Font.DemiBold
                                bottomPadding: Theme.gapSmall
                            }
                            Repeater {
                                model: group.modelData.rows
                                Row {
                                    id: line
                                    required property var modelData
                                    spacing: Theme.gap
                                    TextLabel {
                                        width: 6.4 * Theme.bodySize
                                        text: line.modelData.label
                                        wrapMode: Text.Wrap
                                        isData: true
                                        fixed: true
                                        color: Theme.color.accent
                                    }
                                    TextLabel {
                                        width: 14 * Theme.bodySize
                                        text: line.modelData.title
                                        wrapMode: Text.Wrap
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}
