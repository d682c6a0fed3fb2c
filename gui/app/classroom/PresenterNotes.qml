// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PresenterNotes appears in the main window during presenter mode. It shows the elapsed time, the lesson's next text,
// its plan, common misconceptions, and the teacher's own notes.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root
    objectName: "presenterNotes"

    required property Session session
    required property LessonPlayer lessons  // may be null
    property bool presenting: false   // also while another workspace hides these notes
    property bool otherScreen: false  // a second screen is connected
    required property WindowContent content
    readonly property var plan: Array.from(lessons?.lesson.plan ?? [])
    readonly property var misconceptions: Array.from(lessons?.lesson.misconceptions ?? [])
    required property CommandList commands
    signal moved()

    property int seconds: 0
    Timer { running: root.presenting; interval: 1000; repeat: true; onTriggered: root.seconds += 1 }
    onPresentingChanged: seconds = 0

    Item {
        id: head
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.gap; leftMargin: Theme.gapLarge }
        height: Theme.controlHeight
        Row {
            anchors.verticalCenter: parent.verticalCenter
            spacing: Theme.gap
            TextLabel { text: qsTr("Presenting"); font.weight: Font.DemiBold }
            TextLabel {
                readonly property int minutes: Math.floor(root.seconds / 60)
                text: minutes + ":" + String(root.seconds % 60).padStart(2, "0")
                isData: true
                fixed: true
                quiet: true
                Accessible.name: qsTr("%1 minutes").arg(minutes)
            }
        }
        Row {
            anchors.right: parent.right
            spacing: Theme.gapSmall
            PushButton { visible: root.otherScreen; text: qsTr("Other screen"); hint: qsTr("Move the audience window to the next screen"); onClicked: root.moved() }
            PushButton { text: qsTr("End"); hint: qsTr("Close the audience window (F5)"); onClicked: root.commands.named("present").trigger("") }
        }
    }
    ScrollPane {
        id: room
        keyboard: true
        anchors { left: parent.left; right: parent.right; top: head.bottom; bottom: parent.bottom; margins: Theme.gapLarge; topMargin: Theme.gap }
        anchors.rightMargin: 0
        contentHeight: page.height
        Column {
            id: page
            width: room.innerWidth
            spacing: Theme.gapSmall
            PresenterVotes {
                width: parent.width
                lessons: root.lessons
            }
            SectionTitle {
                visible: next.visible
                text: root.lessons?.upcoming.isQuestion ? qsTr("Next: a question")
                    : root.lessons?.upcoming.isTask ? qsTr("Next: a class activity") : qsTr("Next")
            }
            TextLabel {
                id: next
                objectName: "nextCaption"
                width: parent.width
                visible: text.length > 0
                text: root.lessons?.upcoming.text ?? ""
                isData: true
                font.pixelSize: Theme.titleSize
                wrapMode: Text.Wrap
                elide: Text.ElideNone
                bottomPadding: Theme.gap
            }
            SectionTitle { visible: root.plan.length > 0; text: qsTr("Plan") }
            Repeater {
                model: root.plan
                Row {
                    id: part
                    required property var modelData
                    spacing: Theme.gap
                    TextLabel { id: minutes; width: 4 * Theme.bodySize; text: qsTr("%1 min").arg(part.modelData.minutes); quiet: true; horizontalAlignment: Text.AlignRight }
                    TextLabel { width: page.width - minutes.width - Theme.gap; text: part.modelData.text; isData: true; wrapMode: Text.Wrap; elide: Text.ElideNone }
                }
            }
            SectionTitle { visible: root.misconceptions.length > 0; topPadding: Theme.gap; text: qsTr("Common misconceptions") }
            Repeater {
                model: root.misconceptions
                Misconception { required property var modelData; width: page.width; belief: modelData }
            }
            SectionTitle { topPadding: Theme.gap; text: qsTr("Your notes") }
            T.TextArea {
                id: notes
                objectName: "ownNotes"
                width: parent.width
                height: Math.max(implicitHeight, 5 * Theme.bodySize * 1.3, root.content.inLesson ? 0 : room.height - y)
                implicitHeight: contentHeight + topPadding + bottomPadding
                padding: Theme.gap
                text: root.session.settings.notes
                placeholderText: qsTr("Only you can see this.")
                font.family: Theme.sans
                font.pixelSize: Theme.bodySize
                color: Theme.color.text
                selectionColor: Theme.color.accent
                selectedTextColor: Theme.color.onAccent
                selectByMouse: true
                wrapMode: TextEdit.Wrap
                textFormat: TextEdit.PlainText
                Accessible.name: qsTr("Your notes")
                onEditingFinished: root.session.settings.notes = text
                // A clicker still works while the teacher is typing.
                Keys.onPressed: event => {
                    event.accepted = event.key === Qt.Key_PageDown || event.key === Qt.Key_PageUp
                    if (event.accepted && !event.isAutoRepeat)
                        root.commands.forKey(event.key === Qt.Key_PageUp ? "PgUp" : "PgDown")?.trigger("")
                }
                // Tab leads on, as everywhere.
                Keys.onTabPressed: nextItemInFocusChain(true).forceActiveFocus(Qt.TabFocusReason)
                Keys.onBacktabPressed: nextItemInFocusChain(false).forceActiveFocus(Qt.BacktabFocusReason)
                background: Rectangle {
                    radius: Theme.radiusSmall
                    color: Theme.color.sunken
                    border.width: notes.activeFocus ? 2 : 1
                    border.color: notes.activeFocus ? Theme.color.accent : Theme.color.strongLine
                    TextLabel { x: notes.padding; y: notes.padding; visible: notes.length === 0 && !notes.preeditText; text: notes.placeholderText; quiet: true }
                }
            }
        }
    }
}
