// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CommandGroup holds the commands of one mode or one part of the window.
import QtQuick
import Raftarium.Models
import Raftarium.Widgets

QtObject {
    id: root

    required property string title
    property Session session: null  // shows why a command cannot run
    property bool when: true
    property bool needsStage: false  // its keys need the stage, and menus and the palette show the stage first
    default property list<Command> commands
    readonly property var all: Array.from(commands)

    function named(name: string): var { return all.find(command => command.name === name) ?? null }
    function say(text: string) { session?.actions.say(text, "", false) }

    Component.onCompleted: all.forEach(command => command.group = root)
}
