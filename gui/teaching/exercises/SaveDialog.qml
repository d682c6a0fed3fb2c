// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SaveDialog asks where a FileSaver should write, and asks again before an existing file is replaced.
import QtQuick
import Raftarium.Exercises
import Raftarium.Files
import Raftarium.Theme

Item {
    id: root

    required property FileSaver saver
    property string title
    property string body

    function ask() {
        chooser.ask(saver.path)
    }

    PathDialog {
        id: chooser
        saves: true
        title: root.title
        body: root.body
        yes: qsTr("Save")
        onChosen: path => root.saver.save(path, false)
    }
    Dialog {
        id: replace
        objectName: "replaceFile"
        title: qsTr("Replace the existing file?")
        body: qsTr("%1 already exists.").arg(root.saver.path)
        yes: qsTr("Replace")
        cancelText: qsTr("Choose another name")
        danger: true
        onAccepted: root.saver.save(root.saver.path, true)
        onRejected: root.ask()
    }
    Connections {
        target: root.saver

        function onFileExists() {
            replace.open()
        }
    }
}
