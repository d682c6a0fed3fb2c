// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BrowserFooter holds the buttons that open the user's own files, and the Quick mode option.
import QtQuick
import Raftarium.Browser
import Raftarium.Files
import Raftarium.Theme

Item {
    id: root

    required property CourseCatalog catalog
    property bool quickMode: false
    property string lastPath  // the dialog starts here, so that an author can fix a file and try again
    signal quickModeToggled()
    signal lessonFileChosen(string path)
    signal exerciseFileRequested()
    signal submissionsRequested()

    // Lists the file's problems instead if it is not a valid lesson.
    function openLessonFile(path: string) {
        lastPath = path
        const lines = catalog.checkLessonFile(path).split("\n").filter(line => line.length > 0)
        if (lines.length === 0) {
            lessonFileChosen(path)
            return
        }
        const folder = path.slice(0, path.lastIndexOf("/") + 1)
        problemList.text = lines.slice(0, 4).map(line => line.replace(folder, "").slice(0, 300)).join("\n")
        problems.hidden = Math.max(0, lines.length - 4)
        problems.open()
    }

    implicitHeight: Theme.controlHeight

    Row {
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gap

        ActionButton {
            small: true
            text: qsTr("Open lesson file…")
            onClicked: chooser.ask(root.lastPath)
        }
        ActionButton {
            small: true
            text: qsTr("Open exercise file…")
            onClicked: root.exerciseFileRequested()
        }
        ActionButton {
            small: true
            text: qsTr("Grade submissions…")
            onClicked: root.submissionsRequested()
        }
    }
    Toggle {
        anchors.right: parent.right
        width: Math.ceil(implicitContentWidth)
        text: qsTr("Quick mode: fewer pauses")
        checked: root.quickMode
        onClicked: root.quickModeToggled()
    }
    PathDialog {
        id: chooser
        onChosen: path => root.openLessonFile(path)
    }
    Dialog {
        id: problems
        objectName: "lessonFileProblems"

        property int hidden: 0

        width: Math.min(760 * Theme.u, root.width)
        title: qsTr("Cannot open this lesson")
        yes: qsTr("Try again")
        onAccepted: root.openLessonFile(root.lastPath)

        WrappedLabel {
            id: problemList
            isData: true
            fixed: true
            font.pixelSize: Theme.smallSize
        }
        WrappedLabel {
            visible: problems.hidden > 0
            text: qsTr("The file has %n more problem(s).", "", problems.hidden)
            quiet: true
        }
    }
}
