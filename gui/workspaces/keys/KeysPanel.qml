// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Keys tab is a compact form of the Keys workspace: the key tree, and below it the selected key's revisions and
// value. It has the commands that lessons use.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property bool replays: true  // see Inspector
    readonly property alias browser: browser
    readonly property KeyTree tree: browser.tree
    readonly property KeyHistory history: browser.history
    readonly property bool hasKey: history.keyText.length > 0

    clip: true

    KeyBrowser {
        id: browser
        session: root.session
        active: root.visible
        searchText: treePane.searchText
        searchScope: treePane.searchScope
    }
    KeyCommands {
        id: commands
        names: ["new", "edit", "delete"]
        browser: browser
        lines: value.lines
        editor: editor
    }
    Connections {
        target: browser.source

        function onReplaced() {
            editor.close()
            commands.prefix = ""
        }
    }

    Column {
        id: top
        width: root.width
        spacing: Theme.gap

        KeyToolbar {
            width: root.width
            visible: !browser.source.recorded
            commands: commands
        }
        PutRow {
            id: editor
            width: root.width
            visible: false
            session: root.session
            onWritten: key => root.history.key = key
        }
    }
    // In a low window, the tree keeps a few rows and the value gives way.
    TreePane {
        id: treePane
        y: top.height + Theme.gap
        width: root.width
        height: Math.max(minimumHeight, (root.hasKey ? 0.47 : 1) * root.height - y)
        compact: true
        commands: commands
        onPrefixPicked: prefix => commands.prefix = prefix
    }
    ColumnLayout {
        y: treePane.y + treePane.height + Theme.gapSmall
        width: root.width
        height: Math.max(implicitHeight, root.height - y)
        visible: root.hasKey
        spacing: 0

        Divider {}
        KeyHeader {
            Layout.fillWidth: true
            inset: 0
            browser: browser
            lines: value.lines
        }
        ErrorBox {
            Layout.fillWidth: true
            visible: root.history.error.length > 0 && !root.history.written
            text: qsTr("The key’s history could not be read.")
            server: root.history.error
            onAgain: root.history.refresh()
        }
        NoVersions {
            Layout.fillWidth: true
            history: root.history
        }
        KeyAxisView {
            Layout.fillWidth: true
            visible: root.history.written
            history: root.history
            held: browser.pinned
            onMoved: revision => browser.pin(revision)
        }
        DiffPane {
            id: value
            Layout.fillWidth: true
            Layout.fillHeight: true
            browser: browser
            tight: true
        }
    }
}
