// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A quiet switch on the stage: says what is chosen, and goes on to the next choice when it is clicked.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.AbstractButton {
    id: root

    property string hint

    implicitWidth: label.implicitWidth + Theme.gap
    implicitHeight: label.implicitHeight + Theme.gapSmall
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.name: text

    contentItem: TextLabel {
        id: label
        text: root.text
        quiet: !root.hovered
        font.underline: root.hovered || root.visualFocus
    }
    Hint { text: root.hint; shown: root.hovered }
}
