// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CommandList joins the groups of a window. If several commands have the same key, the first one that is offered gets
// it.
import QtQuick

QtObject {
    id: root

    property var groups: []  // missing groups are skipped
    property bool stageShown: true
    readonly property var all: groups.reduce((list, group) => list.concat(group?.all ?? []), [])
    readonly property var byKey: {
        const found = {}
        for (const command of all)
            for (const key of command?.keys ?? [])
                found[key] = (found[key] ?? []).concat([command])
        return found
    }
    signal stageRequested()

    function named(name: string): var { return all.find(command => command?.name === name) ?? null }
    function forKey(key: string): var {
        return (byKey[key] ?? []).find(command => command?.offered && (stageShown || !command.group.needsStage)) ?? null
    }
    function keysOf(command: var): var { return command.keys.filter(key => forKey(key) === command) }
    // `choice` is one of the command's choices, or null.
    function run(command: var, choice: var) {
        if (!command?.offered)
            return
        if (command.group.needsStage && !stageShown)
            stageRequested()
        choice && command.available ? choice.run() : command.trigger("")
    }
    function entriesOf(command: var): var {
        if (!command.choices)
            return [{kind: command.group.title, title: command.title, words: command.words, command: command.line,
                     keys: keysOf(command)[0], run: () => root.run(command, null)}]
        return command.choices().map(choice => Object.assign(
            {kind: command.title, words: command.words && `${command.words} ${choice.title}`}, choice,
            {run: () => root.run(command, choice)}))
    }
    function paletteEntries(): var {
        return all.filter(command => command.offered && command.inPalette)
            .reduce((list, command) => list.concat(entriesOf(command)), [])
    }
}
