// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The chosen lease: renew or revoke it, write a key with it, its keys, and why its time is what it is.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property Session session
    required property LeaseView view
    readonly property bool canAct: view.there && session.phase === Session.Live

    function put() {
        if (!putButton.enabled)
            return
        draft.lease = view.chosen
        draft.write(keyField.bytes(), valueField.bytes())
    }

    spacing: Theme.gap
    visible: view.chosen.length > 0 && (view.there || view.notes.count > 0)

    KeyDraft {
        id: draft
        session: root.session
        onWritten: {
            keyField.reset()
            valueField.reset()
        }
    }
    Dialog {
        id: question
        property string lease
        title: qsTr("Revoke the lease?")
        body: root.view.keyCount > 0 ? qsTr("The %n keys attached to this lease will be deleted immediately.", "", root.view.keyCount)
            : root.view.foreign ? qsTr("Any keys attached to this lease will be deleted immediately.")
            : qsTr("This lease has no keys.")
        yes: qsTr("Revoke")
        danger: true
        concerned: root.view.keyCount
        onAccepted: root.view.revoke(lease)
    }

    PanelHead {
        width: parent.width
        minor: true
        title: root.view.chosen
        isData: true
        note: root.view.there ? "" : qsTr("expired")
        WriteButton {
            session: root.session
            visible: root.canAct
            text: qsTr("Renew")
            onClicked: root.view.renew(root.view.chosen)
        }
        WriteButton {
            session: root.session
            visible: root.canAct
            text: qsTr("Revoke…")
            danger: true
            onClicked: {
                question.lease = root.view.chosen
                question.open()
            }
        }
    }
    Row {
        width: parent.width
        spacing: Theme.gapSmall
        visible: root.canAct
        ByteField {
            id: keyField
            width: (parent.width - putButton.width - 2 * Theme.gapSmall) / 2
            placeholderText: qsTr("key to attach")
            onTextChanged: draft.dismiss()
            onAccepted: root.put()
        }
        ByteField { id: valueField; width: keyField.width; placeholderText: qsTr("value"); onAccepted: root.put() }
        WriteButton {
            id: putButton
            session: root.session
            text: qsTr("Put")
            available: keyField.text.length > 0 && keyField.readable && valueField.readable
            onClicked: root.put()
        }
    }
    OverwritePrompt {
        width: parent.width
        draft: draft
        available: root.canAct && putButton.enabled
        onConfirmed: {
            draft.lease = root.view.chosen
            draft.overwrite(keyField.bytes(), valueField.bytes())
        }
    }
    Footnote {
        visible: root.view.keysDenied
        text: qsTr("This user does not have permission to read the keys attached to this lease.")
    }
    SectionTitle { visible: root.view.keyCount > 0; text: qsTr("Attached keys") }
    Repeater {
        model: root.view.keys
        TextLabel {
            id: key
            required property string name
            width: root.width
            text: name
            isData: true
            fixed: true
            elide: Text.ElideMiddle
            color: over.hovered || activeFocus ? Theme.color.accent : Theme.color.text
            font.underline: over.hovered || activeFocus
            activeFocusOnTab: true
            Accessible.role: Accessible.Link
            Accessible.name: text
            Keys.onReturnPressed: root.view.openKey(text)
            HoverHandler { id: over; cursorShape: Qt.PointingHandCursor }
            TapHandler { onTapped: root.view.openKey(key.text) }
            Hint { text: qsTr("Show the key’s history"); shown: over.hovered }
        }
    }
    TextLabel { visible: root.view.keyCount > root.view.keys.count; text: qsTr("and %n more", "", root.view.keyCount - root.view.keys.count); quiet: true }
    SectionTitle { visible: root.view.notes.count > 0; text: qsTr("TTL history") }
    Repeater {
        model: root.view.notes
        Row {
            id: note
            required property leaseNoteRow row
            width: root.width
            spacing: Theme.gap
            TextLabel { id: clock; text: note.row.at; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
            TextLabel { width: parent.width - clock.width - jump.width - 2 * Theme.gap; text: note.row.text; wrapMode: Text.Wrap; elide: Text.ElideNone }
            TextLabel { id: jump; text: note.row.jump; isData: true; fixed: true; color: Theme.color.warning; font.pixelSize: Theme.smallSize }
        }
    }
}
