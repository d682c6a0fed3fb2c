// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A field for a key or a value. What is typed stands for itself; a click on the sign at its end makes it hex or base64,
// for bytes that nobody can type.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Field {
    id: root

    property int form: TypedBytes.Text
    // A field silently drops the end of a paste that is longer than its limit.
    readonly property string problem: length >= maximumLength ? qsTr("The text is too long for this field.")
                                                              : TypedBytes.problem(text, form)
    readonly property bool readable: problem.length === 0
    property bool written: false  // by a person, since it was shown

    // Tab leads on to the next field, where people go on typing; Shift+Tab reaches the sign.
    property Item after: null

    function bytes(): var {
        return TypedBytes.bytes(text, form)
    }
    function show(bytes: var) {
        form = TypedBytes.formOf(bytes)
        text = TypedBytes.write(bytes, form)
        written = false
    }
    function reset() {
        clear()
        form = TypedBytes.Text
        written = false
    }
    function setForm(next: int) {
        const now = form
        form = next
        text = TypedBytes.inForm(text, now, next, written)
    }

    rightPadding: sign.width + Theme.gapSmall
    onTextEdited: written = true
    Keys.onTabPressed: {
        if (root.after)
            root.after.forceActiveFocus(Qt.TabFocusReason)
        else
            sign.nextItemInFocusChain(true).forceActiveFocus(Qt.TabFocusReason)
    }

    FormSign {
        id: sign
        anchors { right: parent.right; rightMargin: 2; verticalCenter: parent.verticalCenter }
        form: root.form
        problem: root.problem
        enabled: !root.readOnly
        onNext: form => root.setForm(form)
    }
}
