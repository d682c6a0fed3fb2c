// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This toolbar above the large editor has the value's format, a search field and its size.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property ValueArea area
    readonly property ValueText value: area.value

    implicitHeight: Theme.controlHeight

    Segments {
        id: form
        width: 250 * Theme.u * Theme.bodySize / 15
        choices: [qsTr("Text"), qsTr("Hex"), qsTr("Base64")]
        current: root.value.form
        onChosen: index => root.value.form = index
    }
    Field {
        id: sought
        anchors { left: form.right; leftMargin: Theme.gap }
        width: Math.min(260 * Theme.u, root.width - form.width - state.width - format.width - 5 * Theme.gap)
        placeholderText: qsTr("Find in the value…")
        rightPadding: number.width + 2 * Theme.gap
        onTextChanged: {
            root.value.sought = text
            root.area.seek(false)
        }
        onAccepted: root.area.seek(false)
        Keys.onDownPressed: root.area.seek(false)
        Keys.onUpPressed: root.area.seek(true)
        TextLabel {
            id: number
            anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
            visible: sought.text.length > 0
            text: root.value.found === 0 ? qsTr("no matches")
                : qsTr("%1 of %2").arg(Math.max(1, root.area.sought)).arg(root.value.found)
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
    TextLabel {
        id: state
        anchors.right: format.left
        anchors.rightMargin: format.visible ? Theme.gap : 0
        anchors.verticalCenter: parent.verticalCenter
        text: root.value.jsonFaultLine > 0
            ? qsTr("Invalid JSON at line %1, column %2").arg(root.value.jsonFaultLine).arg(root.value.jsonFaultColumn)
            : root.value.jsonFaultLine === 0 ? qsTr("JSON, %Ln bytes", "", root.value.bytes)
            : root.value.windowsLines ? qsTr("%Ln bytes, CRLF line endings", "", root.value.bytes)
                : qsTr("%Ln bytes", "", root.value.bytes)
        color: root.value.jsonFaultLine > 0 ? Theme.color.warning : Theme.color.dim
        font.pixelSize: Theme.smallSize
    }
    PushButton {
        id: format
        anchors.right: parent.right
        visible: root.value.jsonFaultLine >= 0
        width: visible ? implicitWidth : 0
        enabled: root.value.jsonFaultLine === 0
        text: qsTr("Format JSON")
        hint: qsTr("Only whitespace is changed. Numbers and strings stay exactly as written.")
        onClicked: root.value.formatJson()
    }
}
