// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This form creates or edits one key, either above the tree or in a large editor. Above the tree, Return saves and
// Shift+Return starts a new line. In the large editor, Return starts a new line and Ctrl+Return saves.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    property bool editing: false  // false when creating; an edit cannot change the key
    property bool large: false
    property bool alwaysLarge: false  // there is no inline form, so leaving the large one closes it
    signal written(key: var)

    readonly property bool canWrite: keyField.text.length > 0 && keyField.readable && area.value.problem.length === 0
        && session.api.writable
    property var startValue: ""  // bytes
    property string startLease

    function isEdited(): bool {
        return visible && (!editing && keyField.length > 0 || draft.lease !== startLease
            || area.value.problem.length > 0 || !area.value.equals(startValue))
    }
    // Calls `proceed` at once, unless that would lose something that the user typed.
    function confirmDiscard(proceed: var) {
        if (!isEdited())
            return proceed()
        discard.proceed = proceed
        discard.open()
    }
    // Starts a new key. The form is empty and in text mode.
    function create() {
        reset()
        visible = true
        large = alwaysLarge
        keyField.forceActiveFocus()
    }
    // `modRevision` and `lease` are those of the version that the user sees.
    function edit(key: var, value: var, modRevision: real, lease: string) {
        visible = true
        editing = true
        keyField.show(key)
        draft.beginEdit(key, modRevision, lease)
        area.value.show(value)
        startValue = value
        startLease = lease
        large = alwaysLarge || area.value.lines > 6 || area.value.bytes > 400
        area.begin()
    }
    function reset() {
        large = false
        editing = false
        draft.beginCreate()
        keyField.reset()
        area.value.clear()
        startValue = startLease = ""
    }
    function close() {
        visible = false
        reset()  // releases a large value
    }
    function write() {
        if (canWrite)
            draft.write(keyField.bytes(), area.value.read())
    }
    function leave() {
        if (large && !alwaysLarge)
            large = false
        else
            confirmDiscard(() => root.close())
    }

    implicitHeight: large ? 0 : form.implicitHeight
    enabled: visible  // a hidden field would keep the focus, and swallow the keys
    onVisibleChanged: if (!visible) large = false
    onLargeChanged: if (large) area.forceActiveFocus()

    KeyDraft {
        id: draft
        session: root.session
        onWritten: key => {
            if (root.editing || root.large)
                root.close()
            else
                root.create()
            root.written(key)
        }
    }

    Connections {
        target: area.value
        function onChanged() { draft.dismiss() }
    }

    ModalPopup {
        id: sheet
        title: qsTr("Value editor")
        width: parent ? Math.min(1100 * Theme.u, parent.Window.width - 4 * Theme.gapLarge) : 0
        height: parent ? Math.min(860 * Theme.u, parent.Window.height - 4 * Theme.gapLarge) : 0
        visible: root.large && root.visible
        padding: Theme.gapLarge
        closePolicy: T.Popup.NoAutoClose
        onClosed: {
            root.large = false  // what was written stands in the row
            if (root.alwaysLarge)
                root.close()
            else if (root.visible)
                area.forceActiveFocus()
        }
        background: Card {}
        contentItem: Item {
            id: room

            Shortcut {
                sequence: "Esc"
                enabled: sheet.opened && !discard.visible
                onActivated: root.leave()
            }
        }
    }
    Dialog {
        id: discard
        property var proceed
        title: qsTr("Discard your changes?")
        body: qsTr("The key has not been saved.")
        yes: qsTr("Discard")
        cancelText: qsTr("Keep editing")
        danger: true
        onAccepted: proceed.call()
        onRejected: area.forceActiveFocus()
    }

    Item {
        id: form
        readonly property real keyWidth: (root.width - 3 * Theme.gapSmall - putButton.width - closeButton.width) * 0.42
        parent: root.large ? room : root
        width: parent ? parent.width : 0
        height: root.large ? room.height : implicitHeight
        implicitHeight: area.height + Theme.gapSmall + foot.height

        ByteField {
            id: keyField
            width: root.large ? form.width - actions.width - Theme.gap : form.keyWidth
            placeholderText: qsTr("key")
            after: area
            readOnly: root.editing
            onTextChanged: draft.dismiss()
            Keys.onReturnPressed: event => {
                event.accepted = (event.modifiers & Qt.ControlModifier) !== 0
                if (event.accepted)
                    root.write()
            }
            onAccepted: area.begin()
            Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape  // else it is the window's
            Keys.onEscapePressed: root.leave()
        }
        Row {
            id: actions
            anchors.right: parent.right
            spacing: Theme.gapSmall
            WriteButton {
                id: putButton
                session: root.session
                text: root.editing ? qsTr("Save") : qsTr("Create")
                primary: true
                available: root.canWrite
                onClicked: root.write()
            }
            IconButton { id: closeButton; text: "✕"; hint: qsTr("Close"); onClicked: root.leave() }
        }
        ValueTools {
            id: tools
            anchors { top: keyField.bottom; topMargin: Theme.gap; left: parent.left; right: parent.right }
            visible: root.large
            area: area
        }
        ValueArea {
            id: area
            x: root.large ? 0 : keyField.width + Theme.gapSmall
            y: root.large ? tools.y + tools.height + Theme.gap : 0
            width: root.large ? form.width : form.width - x - actions.width - Theme.gapSmall
            height: root.large ? room.height - y - foot.height - Theme.gap
                : Math.min(Math.max(Theme.controlHeight, wanted), 7 * Theme.controlHeight)
            numbered: root.large
            returnWrites: !root.large
            onDone: root.write()
            onEscaped: root.leave()
        }
        Column {
            id: foot
            anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
            spacing: Theme.gapSmall
            ValuePager {
                width: parent.width
                visible: area.value.paged
                value: area.value
            }
            TextLabel {
                objectName: "encodingNote"
                width: parent.width
                visible: area.value.form !== TypedBytes.Text
                text: area.value.form === TypedBytes.Base64 ? qsTr("Base64 mode: the decoded bytes are stored.")
                    : area.value.automaticHex
                      ? qsTr("This value cannot be edited as text, so it is shown in hex. Each pair of digits is one "
                          + "byte.")
                      : qsTr("Hex mode: each pair of digits is stored as one byte.")
                color: Theme.color.warning
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
                font.weight: Font.DemiBold
            }
            TextLabel {
                width: parent.width
                visible: text.length > 0
                text: area.value.problem
                color: Theme.color.danger
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
            }
            OverwritePrompt {
                width: parent.width
                draft: draft
                available: root.canWrite
                onConfirmed: draft.overwrite(keyField.bytes(), area.value.read())
            }
            Item {
                width: parent.width
                height: Theme.controlHeight
                Row {
                    id: leaseRow
                    anchors.verticalCenter: parent.verticalCenter
                    spacing: Theme.gapSmall
                    visible: root.large || draft.lease.length > 0 || clock.lease.length > 0
                    TextLabel {
                        anchors.verticalCenter: parent.verticalCenter
                        text: qsTr("Lease ID")
                        font.pixelSize: Theme.smallSize
                    }
                    Field {
                        id: leaseField
                        width: Math.min(17 * 0.62 * Theme.bodySize + 2 * Theme.gap, form.width * 0.4)
                        placeholderText: qsTr("none")
                        Accessible.name: qsTr("ID of the lease to attach, in hex")
                        text: draft.lease
                        onTextEdited: draft.lease = text
                        Keys.onReturnPressed: event => {
                            if (!root.large || (event.modifiers & Qt.ControlModifier) !== 0)
                                root.write()
                        }
                        validator: RegularExpressionValidator { regularExpression: /[0-9a-fA-F]{0,16}/ }
                    }
                    TextLabel {
                        anchors.verticalCenter: parent.verticalCenter
                        visible: clock.seconds >= 0
                        text: qsTr("%1 s").arg(clock.seconds)
                        color: Theme.color.vote
                        font.pixelSize: Theme.smallSize
                    }
                    LeaseClock { id: clock; session: root.visible ? root.session : null; lease: draft.lease }
                }
                TextLabel {
                    anchors.left: leaseRow.visible ? leaseRow.right : parent.left
                    anchors.leftMargin: leaseRow.visible ? Theme.gap : 0
                    anchors.right: others.left
                    anchors.rightMargin: Theme.gap
                    anchors.verticalCenter: parent.verticalCenter
                    readonly property bool looked: draft.modRevision > 0
                    text: root.session.time.showsPausedCluster
                        ? qsTr("The cluster is paused, so a write waits until you run it.")
                        : !looked
                        ? (root.large ? qsTr("Press Ctrl+Enter to save.")
                                      : qsTr("Press Enter to save, or Shift+Enter for a new line."))
                        : (root.large ? qsTr("The value is saved only if the key is unchanged since revision %1. "
                                             + "Press Ctrl+Enter to save.")
                                      : qsTr("Saved only if the key is unchanged since revision %1."))
                            .arg(String(draft.modRevision))
                    quiet: true
                    wrapMode: Text.Wrap
                    maximumLineCount: 2
                    font.pixelSize: Theme.smallSize
                }
                Row {
                    id: others
                    anchors.right: parent.right
                    spacing: Theme.gapSmall
                    IconButton {
                        visible: !root.large
                        text: "⤢"
                        hint: qsTr("Expand the editor")
                        onClicked: root.large = true
                    }
                }
            }
            NowNote { width: parent.width; session: root.session }
        }
    }
}
