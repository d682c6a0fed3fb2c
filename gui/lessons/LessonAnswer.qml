// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A question on the mark sheet: what was predicted, and what happened.
import QtQuick
import Raftarium.Theme

Row {
    id: root
    required property var mark  // of LessonPlayer.marks
    spacing: Theme.gap
    TextLabel {
        id: verdict
        width: 22 * Theme.u
        text: root.mark.right ? "✓" : "✕"
        isData: true
        font.pixelSize: Theme.titleSize
        font.weight: Font.Bold
        color: root.mark.right ? Theme.color.accent : Theme.color.danger
    }
    Column {
        width: parent.width - verdict.width - Theme.gap
        TextLabel { width: parent.width; text: root.mark.question; wrapMode: Text.Wrap; elide: Text.ElideNone }
        TextLabel {
            width: parent.width
            text: root.mark.right ? root.mark.answer
                : root.mark.chosen.length > 0 ? qsTr("You chose %1. The answer is %2: %3").arg(root.mark.chosen).arg(root.mark.actual).arg(root.mark.answer)
                : qsTr("You made no prediction. The answer is %1: %2").arg(root.mark.actual).arg(root.mark.answer)
            quiet: true
            font.pixelSize: Theme.smallSize
            wrapMode: Text.Wrap
            elide: Text.ElideNone
        }
    }
}
