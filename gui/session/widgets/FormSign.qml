// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How a field's text is read: as text, hex or base64. A click chooses the next one.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

IconButton {
    id: root

    property int form: TypedBytes.Text
    property string problem  // why it cannot be read
    signal next(int form)

    size: Theme.controlHeight - 4
    text: ["Aa", "0x", "64"][form]
    hint: problem.length > 0 ? problem
        : form === TypedBytes.Text ? qsTr("Input is text. Click to switch to hex, then base64.")
        : form === TypedBytes.Hex ? qsTr("Input is hex. Click to switch to base64, then text.") : qsTr("Input is base64. Click to switch to text.")
    onClicked: next((form + 1) % 3)
    contentItem: TextLabel {
        text: root.text
        isData: true
        fixed: true
        font.pixelSize: Theme.smallSize
        color: root.problem.length > 0 ? Theme.color.danger : root.form === TypedBytes.Text ? Theme.color.dim : Theme.color.accent
        font.weight: root.form === TypedBytes.Text ? Font.Normal : Font.Bold
        horizontalAlignment: Text.AlignHCenter
    }
}
