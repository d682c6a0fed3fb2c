// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// VerdictCard says which member to recover from and why. It grows with its text, so that nothing is ever cut short.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Files
import Raftarium.PostMortem
import Raftarium.Theme

FocusScope {
    id: root

    required property PostMortem postMortem
    required property bool compact
    readonly property reportVerdict verdict: postMortem.verdict
    readonly property real inset: (compact ? 8 : 10) * Theme.u
    readonly property int textSize: compact ? Theme.smallSize + 1 : Theme.bodySize

    function takeFocus() {
        copy.forceActiveFocus(Qt.TabFocusReason)
    }
    function colored(markup: string, ink: color): string {
        return markup.replace(/<b>/g, `<b><font color="${ink}">`).replace(/<\/b>/g, "</font></b>")
    }

    implicitHeight: Math.max(sentences.height, backup.visible ? backup.y + backup.height - inset : copy.height)
        + 2 * inset

    Card {
        anchors.fill: parent
    }
    Column {
        id: sentences
        x: 14 * Theme.u
        y: root.inset
        width: copy.x - x - Theme.gap
        spacing: 3 * Theme.u

        Repeater {
            model: root.verdict.leadingWarnings

            WarningLine {
                required property string modelData
                objectName: "leadingWarning"
                width: sentences.width
                text: modelData
                font.pixelSize: root.textSize
                font.weight: Font.Medium
            }
        }
        TextLabel {
            objectName: "verdict"
            width: sentences.width
            text: root.colored(root.verdict.headline, root.verdict.recommends ? Theme.color.accent : Theme.color.danger)
            textFormat: Text.StyledText
            wrapMode: Text.Wrap
            elide: Text.ElideNone
            font.pixelSize: root.compact ? Theme.titleSize + 1 : Theme.headingSize
            font.weight: Font.Medium
            Accessible.role: Accessible.Heading
        }
        Repeater {
            model: root.verdict.findings

            TextLabel {
                required property string modelData
                width: sentences.width
                text: root.colored(modelData, Theme.color.warning)
                textFormat: Text.StyledText
                wrapMode: Text.Wrap
                elide: Text.ElideNone
                font.pixelSize: root.textSize
                Accessible.role: Accessible.StaticText
            }
        }
        Repeater {
            model: root.verdict.trailingWarnings

            WarningLine {
                required property string modelData
                width: sentences.width
                text: modelData
                font.pixelSize: root.textSize
            }
        }
    }
    PushButton {
        id: copy
        objectName: "copyReport"
        x: root.width - width - sentences.x
        y: root.inset
        width: implicitWidth + icon.width
        leftPadding: icon.width + Theme.gap
        letters: Theme.smallSize + 1
        text: qsTr("Copy report")
        onClicked: {
            Clip.copy(root.postMortem.reportText())
            icon.confirm()
        }

        CopyIcon {
            id: icon
            x: 1.5 * Theme.gap
            anchors.verticalCenter: parent.verticalCenter
        }
    }
    PushButton {
        id: backup
        x: copy.x
        y: copy.y + copy.height + Theme.gapSmall
        width: copy.width
        visible: !root.postMortem.allSound
        letters: Theme.smallSize + 1
        text: qsTr("Add backup…")
        hint: qsTr("Choose an older snapshot that the WALs can be replayed on")
        onClicked: backupDialog.ask(root.postMortem.member.directory.replace(/[^/]*$/, ""))
    }
    PathDialog {
        id: backupDialog
        wanted: [PathKind.Snapshot]
        onChosen: path => root.postMortem.examine(path)
    }
}
