// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SaveStatus says where a FileSaver has saved its file, or why it could not.
import QtQuick
import Raftarium.Exercises
import Raftarium.Theme

WrappedLabel {
    required property FileSaver saver
    readonly property bool failed: saver.error.length > 0

    visible: failed || saver.saved
    text: failed ? qsTr("Could not save %1: %2").arg(saver.path).arg(saver.error)
                 : qsTr("Saved to %1").arg(saver.path)
    color: failed ? Theme.color.danger : Theme.color.accent
    font.pixelSize: Theme.smallSize
    maximumLineCount: 6
    Accessible.role: Accessible.AlertMessage
    Accessible.onNameChanged: ScreenReader.announce(this, Accessible.name)
    Accessible.name: text
}
