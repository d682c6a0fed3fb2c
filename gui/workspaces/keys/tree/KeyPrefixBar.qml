// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyPrefixBar shows the prefix that limits all reads, and lets the user change it. It asks for a prefix when the
// server denies a read.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

ColumnLayout {
    id: root

    required property KeyTree tree
    readonly property string prefix: tree.source?.keyPrefix ?? ""
    readonly property bool needed: tree.denied || prefix.length > 0
    readonly property bool asking: tree.denied || editing
    property bool editing: false

    function apply() {
        editing = false
        if (field.text === prefix)
            tree.reload()
        else
            tree.source.keyPrefix = field.text
    }

    visible: needed
    spacing: Theme.gapSmall
    onAskingChanged: field.text = prefix
    onPrefixChanged: editing = false

    TextLabel {
        Layout.fillWidth: true
        visible: root.tree.denied
        text: root.prefix.length === 0
            ? qsTr("You don’t have permission to read all keys. Enter a prefix that you are allowed to read.")
            : qsTr("You don’t have permission to read the keys that start with “%1”. Enter a different prefix.")
                .arg(root.prefix)
        color: Theme.color.warning
        wrapMode: Text.Wrap
        elide: Text.ElideNone
        font.pixelSize: Theme.smallSize
        Accessible.role: Accessible.AlertMessage
    }
    RowLayout {
        spacing: Theme.gapSmall

        Field {
            id: field
            objectName: "keyPrefixField"
            Layout.fillWidth: true
            visible: root.asking
            placeholderText: qsTr("Key prefix")
            font.pixelSize: Theme.smallSize
            onAccepted: root.apply()
            Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape && root.editing
            Keys.onEscapePressed: root.editing = false
        }
        TextLabel {
            visible: !root.asking
            text: qsTr("Prefix")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            Layout.fillWidth: true
            visible: !root.asking
            text: root.prefix
            isData: true
            fixed: true
            elide: Text.ElideMiddle
            font.pixelSize: Theme.smallSize
        }
        PushButton {
            small: !root.asking
            primary: root.asking
            text: root.asking ? qsTr("Show") : qsTr("Change…")
            onClicked: {
                if (root.asking) {
                    root.apply()
                } else {
                    root.editing = true
                    field.forceActiveFocus()
                    field.selectAll()
                }
            }
        }
    }
}
