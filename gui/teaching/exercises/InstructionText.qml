// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// InstructionText shows a task, goal or hint. Text in `backquotes` is set as code, and each complete command is
// repeated below it with a Copy button.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Exercises
import Raftarium.Theme

Column {
    id: root

    property string source
    property bool commandsShown: true

    // Every second part is code.
    readonly property var parts: source.split(/`([^`]+)`/)
    readonly property var commands: parts.filter(
        (part, index) => commandsShown && index % 2 === 1 && /\b(etcdctl|raftariumctl) \S/.test(part))

    function markup(part: string, isCode: bool): string {
        const escaped = part.replace(/&/g, "&amp;").replace(/</g, "&lt;").replace(/\n/g, "<br>")
        const style = `font-family: '${Theme.mono}'; font-size: ${Theme.smallSize}px; color: ${Theme.color.accent}`
        // U+2060 keeps an option such as --rev on one line.
        return isCode ? `<span style="${style}">${escaped.replace(/-/g, "-\u2060")}</span>` : escaped
    }

    width: parent ? parent.width : 0
    spacing: Theme.gap

    WrappedLabel {
        text: root.parts.map((part, index) => root.markup(part, index % 2 === 1)).join("")
        textFormat: Text.RichText
        isData: true
        Accessible.role: Accessible.StaticText
        Accessible.name: root.source
    }
    Repeater {
        model: root.commands

        CommandBox {
            required property string modelData

            width: parent?.width ?? 0
            framed: true
            command: modelData
        }
    }
}
