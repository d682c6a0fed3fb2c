// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CommandButton runs a command. Its tooltip names the key, or says why the command cannot run.
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

PushButton {
    required property Command command  // may be null
    readonly property string key: command?.keyLabel(command.keys[0] ?? "") ?? ""

    text: command?.title ?? ""
    enabled: command?.available ?? false
    checked: command?.checked ?? false
    hint: !command ? "" : command.whyNot
          || (key.length > 0 ? qsTr("%1 (%2)").arg(command.hint || command.title).arg(key) : command.hint)
    onClicked: command.trigger("")
}
