// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CommandKeys makes the keys of a CommandList work in one window or modal popup.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property CommandList commands
    readonly property Item focused: Window.activeFocusItem
    readonly property bool typing: focused instanceof TextInput || focused instanceof TextEdit
    readonly property bool onControl: typing || (focused?.activeFocusOnTab ?? false)
    readonly property var keys: Object.keys(commands.byKey)
    signal aboutToRun(Command command)

    // Shortcuts are never removed, because one that awaits deletion would make its replacement ambiguous.
    function addShortcuts() {
        const known = Array.from({length: sequences.count}, (_, index) => sequences.get(index).key)
        keys.filter(key => !known.includes(key)).forEach(key => sequences.append({key}))
    }

    onKeysChanged: addShortcuts()

    // A field takes every printable key, but one for digits has no use for a clicker's period.
    Connections {
        target: (root.focused as TextInput)?.inputMethodHints & Qt.ImhDigitsOnly ? root.focused.Keys : null
        function onPressed(event: var) {
            const command = root.commands.forKey(event.text)
            if (!command?.everywhere)
                return
            event.accepted = true
            if (command.repeats || !event.isAutoRepeat)
                command.trigger(event.text)
        }
    }
    // A clicker also works while the empty Console has the focus.
    Connections {
        target: (root.focused as Field)?.passesClickerKeys ? root.focused.Keys : null
        function onPressed(event: var) {
            const key = {[Qt.Key_Left]: "Left", [Qt.Key_Right]: "Right", [Qt.Key_PageUp]: "PgUp",
                         [Qt.Key_PageDown]: "PgDown", [Qt.Key_Period]: "."}[event.key]
            const command = key && event.modifiers === Qt.NoModifier ? root.commands.forKey(key) : null
            if (!command)
                return
            event.accepted = true
            if (!event.isAutoRepeat)
                command.trigger(key)
        }
    }
    ListModel { id: sequences }
    Instantiator {
        model: sequences
        delegate: Shortcut {
            required property string key
            readonly property Command command: root.commands.forKey(key)
            readonly property bool edits: !/Ctrl|Alt|F\d|Escape|Pg|Up|Down/.test(key)

            sequence: key
            enabled: root.enabled && command !== null && !(edits && root.typing) && !(command.yields && root.onControl)
            autoRepeat: command?.repeats ?? true
            context: command?.everywhere ? Qt.ApplicationShortcut : Qt.WindowShortcut
            onActivated: {
                root.aboutToRun(command)
                command.trigger(key)
            }
            onActivatedAmbiguously: if (command.everywhere) command.trigger(key)
        }
    }
}
