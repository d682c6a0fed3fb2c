// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One choice of a question. After the reveal, what happened and what was predicted are marked by colour, sign and word.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    required property string letter
    required property var choice  // as LessonPlayer.choices has it
    required property bool open
    required property bool revealed
    required property bool counting
    required property int most  // votes that any choice got
    property bool large: false  // there is room for it to be read from the back
    signal picked()
    signal counted(bool after, int votes)

    readonly property bool missed: revealed && choice.chosen && !choice.actual
    readonly property string verdict: !revealed ? ""
        : choice.seen ? (choice.actual ? (choice.chosen ? qsTr("✓ as you predicted") : qsTr("✓ actual result")) : choice.chosen ? qsTr("✕ your prediction") : "")
        : choice.actual ? (choice.chosen ? qsTr("✓ correct") : qsTr("✓ correct answer")) : choice.chosen ? qsTr("✕ your answer") : ""

    objectName: "lessonChoice" + letter
    implicitHeight: inside.height + 2 * inside.anchors.margins
    radius: Theme.radiusSmall + 2
    color: revealed && choice.actual ? Theme.color.selection : area.containsMouse && open ? Theme.color.hover : Theme.color.sunken
    border.width: choice.chosen || (revealed && choice.actual) || activeFocus ? 2 : 1
    border.color: missed ? Theme.color.danger : choice.chosen || (revealed && choice.actual) || activeFocus ? Theme.color.accent : Theme.color.line
    opacity: revealed && !choice.actual && !choice.chosen ? 0.6 : 1
    activeFocusOnTab: open
    Accessible.role: Accessible.RadioButton
    Accessible.name: letter + ": " + choice.text
    Accessible.description: verdict
    Accessible.checked: choice.chosen
    Keys.onSpacePressed: picked()
    Keys.onReturnPressed: picked()

    MouseArea {
        id: area
        anchors.fill: parent
        enabled: root.open
        hoverEnabled: true
        onClicked: root.picked()
    }
    Column {
        id: inside
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.gap * (root.large ? 1.5 : 1) }
        spacing: Theme.gapSmall
        Row {
            width: parent.width
            spacing: Theme.gap
            Rectangle {
                id: sign
                width: Theme.controlHeight
                height: width
                radius: Theme.radiusSmall
                color: root.choice.chosen ? (root.missed ? Theme.color.danger : Theme.color.accent) : "transparent"
                border.width: 1
                border.color: Theme.color.strongLine
                TextLabel {
                    anchors.centerIn: parent
                    text: root.letter
                    isData: true
                    fixed: true
                    font.weight: Font.DemiBold
                    color: !root.choice.chosen ? Theme.color.text : root.missed ? Theme.color.onDanger : Theme.color.onAccent
                }
            }
            Column {
                width: parent.width - sign.width - Theme.gap
                TextLabel {
                    width: parent.width
                    height: Math.max(implicitHeight, sign.height)
                    text: root.choice.text
                    font.pixelSize: root.large ? Math.round(1.2 * Theme.titleSize) : root.width < 340 * Theme.u ? Theme.bodySize : Theme.titleSize
                    wrapMode: Text.Wrap
                    elide: Text.ElideNone
                }
                TextLabel {
                    width: parent.width
                    visible: text.length > 0
                    text: root.verdict
                    color: root.choice.actual ? Theme.color.accent : Theme.color.danger
                    font.weight: Font.DemiBold
                }
            }
        }
        Repeater {
            model: 2
            LessonVotes {
                required property int index
                width: inside.width
                visible: root.counting || votes >= 0
                after: index === 1
                votes: after ? root.choice.after : root.choice.before
                open: root.open
                most: root.most
                onCounted: votes => root.counted(after, votes)
            }
        }
    }
}
