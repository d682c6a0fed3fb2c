// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.Button {
    id: control

    property bool danger: false
    property bool primary: false
    property bool small: false  // beside small texts
    property bool outlined: false  // what it began goes on
    property bool plain: false  // without a frame
    property int letters: small ? Theme.smallSize : Theme.bodySize
    property string hint
    property bool hintDismissed: false  // after a tap, the button stays hovered
    property bool isData: false  // its text, see TextLabel
    readonly property color ink: danger ? Theme.color.danger : primary ? Theme.color.onAccent : Theme.color.text

    implicitWidth: Math.ceil(contentItem.implicitWidth + 2 * (small ? Theme.gap : Theme.gapLarge))
    implicitHeight: Theme.controlHeight * (small ? 0.82 : 1)
    hoverEnabled: true
    focusPolicy: Qt.TabFocus  // after a click, Space still plays and pauses
    opacity: enabled ? 1 : 0.45
    Accessible.name: text
    Accessible.description: hint
    onReleased: hintDismissed = hovered
    onHoveredChanged: hintDismissed = false

    background: SmoothRectangle {
        radius: Theme.radiusSmall + 2
        color: control.primary ? Theme.color.accent
             : control.checked ? Theme.color.selection
             : control.down ? Theme.color.selection : control.hovered ? Theme.color.hover : "transparent"
        border.width: control.visualFocus || control.outlined ? 2 : control.plain ? 0 : 1
        border.color: control.visualFocus ? (control.primary || control.outlined ? Theme.color.text : Theme.color.accent)
                    : control.outlined ? Theme.color.accent : control.danger ? Theme.color.danger : control.primary ? Theme.color.accent : Theme.color.strongLine
        Behavior on color { ColorAnimation { duration: Theme.hoverMs } }
    }
    contentItem: TextLabel {
        text: control.text
        isData: control.isData
        font.pixelSize: control.letters
        color: control.ink
        horizontalAlignment: Text.AlignHCenter
        font.weight: control.primary ? Font.DemiBold : Font.Normal
    }
    Hint { text: control.hint; shown: control.hovered && !control.hintDismissed && control.hint.length > 0 }
}
