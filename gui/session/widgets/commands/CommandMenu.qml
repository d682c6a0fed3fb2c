// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CommandMenu lists the commands that name it, with a line between their groups.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

PopupMenu {
    id: root

    required property CommandList commands
    required property string name

    readonly property Component entry: MenuEntry {
        required property Command command

        text: command.title
        keys: root.commands.keysOf(command)[0] ?? ""
        offered: command.offered
        why: command.whyNot
        hint: command.hint
        ticked: command.checked
        danger: command.danger
        onChosen: root.commands.run(command, null)
    }
    readonly property Component line: MenuLine {
        required property var above
        required property var below

        visible: above.some(command => command.offered) && below.some(command => command.offered)
    }
    readonly property Component submenu: PopupMenu {
        id: menu

        required property Command command
        property var choices: []

        title: command.title
        offered: command.offered
        onAboutToShow: choices = command.choices?.call() ?? []

        Instantiator {
            model: menu.choices.length
            delegate: MenuEntry {
                required property int index
                readonly property var choice: menu.choices[index] ?? {title: ""}

                text: choice.title
                hint: choice.hint ?? ""
                isData: choice.isData ?? false
                ticked: choice.checked ?? false
                onChosen: root.commands.run(menu.command, choice)
            }
            onObjectAdded: (index, object) => menu.insertItem(index, object as MenuEntry)
            onObjectRemoved: (index, object) => menu.removeItem(object as MenuEntry)
        }
    }

    function fill(target: var, menuName: string) {
        const listed = commands.all.filter(command => command.menus.includes(menuName))
        listed.forEach((command, index) => {
            if (index > 0 && listed[index - 1].group !== command.group)
                target.addItem(line.createObject(target.contentItem, {
                    above: listed.slice(0, index), below: listed.filter(one => one.group === command.group)}))
            if (!command.choices && !command.submenu)
                return target.addItem(entry.createObject(target.contentItem, {command}))
            const inner = submenu.createObject(target, {command})
            fill(inner, command.submenu)
            target.addMenu(inner)
        })
    }

    objectName: `${name}Menu`
    Component.onCompleted: fill(root, name)
}
