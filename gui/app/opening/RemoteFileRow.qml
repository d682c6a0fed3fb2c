// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This form row asks for one TLS file.
import QtQuick
import Raftarium.Files
import Raftarium.Theme

FormRow {
    id: root

    property string path
    property alias placeholderText: field.placeholderText
    readonly property Item input: field
    signal edited(path: string)
    signal accepted()

    // Choosing or dropping a file assigns to the field's text, which would remove a binding.
    onPathChanged: field.text = path

    PathField {
        id: field
        width: parent.width
        text: root.path
        onTextChanged: root.edited(text)
        onAccepted: root.accepted()
    }
}
