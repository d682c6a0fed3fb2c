// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Command is one thing that the user can do. Shortcuts, menus, buttons, the palette and the shortcut sheet are all
// built from commands. Declare it in a CommandGroup.
import QtQuick

QtObject {
    required property string name
    required property string title
    property var keys: []  // the first is shown beside the title
    property var menus: []  // the names of the CommandMenus that list it
    property bool when: true  // otherwise it is left out
    property string whyNot  // if set, the command says this instead of running
    property string hint
    property string words  // further search terms
    property string line  // the equivalent command line
    property bool checked: false
    property bool danger: false
    property bool inPalette: submenu.length === 0
    property bool repeats: true  // while its key is held down
    property bool yields: false  // its keys belong to a control that has the focus
    property bool everywhere: false  // its keys also work in dialogs
    property bool needsKeyboard: title.endsWith("…")  // the audience window then hands the focus back
    property string submenu  // if set, it only opens the menu of this name
    // If set, this function returns the entries that are listed in the command's place. Each has a title and run(),
    // and may have kind, keys, words, command, checked, isData and topicKey (see CommandPalette).
    property var choices: null
    property var group: null  // set by the CommandGroup
    readonly property bool offered: when && (group?.when ?? false)
    readonly property bool available: offered && whyNot.length === 0
    signal triggered(string key)  // `key` is empty unless one was pressed

    function trigger(key: string) {
        if (available)
            triggered(key)
        else if (offered)
            group.say(whyNot)
    }
    function keyLabel(key: string): string {
        const labels = {Left: "←", Right: "→", Up: "↑", Down: "↓", PgDown: "PgDn", Escape: "Esc", Return: "Enter",
                        Space: qsTr("Space")}
        return key.replace(/\w+$/, last => labels[last] ?? last)
    }
}
