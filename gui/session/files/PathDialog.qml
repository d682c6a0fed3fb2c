// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog asks for a file or folder. If `saves` is set, the file will be written and does not have to exist.
import QtQuick
import Raftarium.Files
import Raftarium.Theme

Dialog {
    id: root

    property bool saves: false
    property alias all: browser.all
    property var wanted: []  // accepted PathKind values; empty for any file
    signal chosen(string path)

    function ask(near: string) {
        browser.text = near.length > 0 ? near : browser.paths.home + "/"
        open()
        browser.field.forceActiveFocus()
    }

    width: Math.min(640 * Theme.u, parent ? parent.width - 4 * Theme.gapLarge : 640)
    title: saves ? qsTr("Save as") : qsTr("Choose a file")
    yes: qsTr("Choose")
    ready: browser.paths.known && (wanted.length > 0 ? wanted.includes(browser.paths.kind)
                                 : browser.paths.kind !== PathKind.Folder
                                 && (saves || browser.paths.kind !== PathKind.Missing))
    onAccepted: chosen(browser.paths.place)

    PathBrowser { id: browser; width: parent.width; all: true; saves: root.saves; onAccepted: root.accept() }
}
