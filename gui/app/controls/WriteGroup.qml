// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

ControlGroup {
    id: root

    required property Session session

    title: qsTr("Write a key")
    foldable: false

    Row {
        width: parent.width
        spacing: Theme.gapSmall
        Field { id: key; width: parent.width * 0.3; placeholderText: qsTr("key"); text: "x"; onAccepted: putButton.clicked() }
        Field { id: value; width: parent.width * 0.36; placeholderText: qsTr("value"); text: "1"; onAccepted: putButton.clicked() }
        WriteButton {
            id: putButton
            session: root.session
            width: parent.width * 0.34 - 2 * parent.spacing
            text: qsTr("Put")
            primary: true
            available: key.text.length > 0
            onClicked: {
                if (!enabled)  // Return in a field also leads here
                    return
                root.session.actions.put(key.text, value.text)
                const number = Number(value.text)
                if (value.text.length > 0 && Number.isInteger(number))
                    value.text = number + 1
            }
        }
    }
}
