// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who may do what on the open cluster; and, where it checks its users, the place to say who asks.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property Session session
    property bool active: true
    readonly property bool checked: view.checked  // the cluster wants to know who asks
    readonly property bool nobody: view.signedIn.length === 0

    function signIn() {
        if (userField.text.length === 0 || passwordField.text.length === 0)
            return
        view.signIn(userField.text, passwordField.text)
        passwordField.clear()
    }

    spacing: Theme.gapSmall

    UsersView { id: view; session: root.session; active: root.active }

    Item {
        width: parent.width
        height: Math.max(title.height, again.height)
        SectionTitle { id: title; anchors.verticalCenter: parent.verticalCenter; text: qsTr("Users and roles") }
        PushButton {
            id: again
            anchors.right: parent.right
            text: view.reading ? qsTr("Loading…") : view.remote && !view.loaded ? qsTr("Load users") : qsTr("Refresh")
            enabled: !view.reading && root.session.api.writable
            onClicked: view.readAgain()
        }
    }
    Footnote {
        visible: view.remote
        text: root.session.api.readOnly
              ? qsTr("etcd logs every read of users and roles as a Raft entry. To load them, allow writes in the menu.")
              : qsTr("etcd logs every read of users and roles as a Raft entry, so they are loaded only on request.")
    }
    TextLabel {
        width: parent.width
        visible: view.loaded && view.error.length === 0
        text: !view.checked ? view.users.count > 0 ? qsTr("Authentication is disabled, so anyone who can connect has full access.")
                                                    : qsTr("No users yet. Anyone who can connect has full access.")
              : root.nobody ? qsTr("Authentication is enabled on this cluster. Sign in to view keys in the other tabs.")
                            : qsTr("Authentication is enabled on this cluster.")
        wrapMode: Text.Wrap
    }
    Row {
        visible: view.checked && root.nobody
        width: parent.width
        spacing: Theme.gapSmall
        Field {
            id: userField
            width: (parent.width - 2 * Theme.gapSmall - signInButton.width) / 2
            placeholderText: qsTr("user")
            onAccepted: passwordField.forceActiveFocus()
        }
        Field {
            id: passwordField
            width: userField.width
            placeholderText: qsTr("password")
            echoMode: TextInput.Password
            onAccepted: root.signIn()
        }
        PushButton {
            id: signInButton
            text: qsTr("Sign in")
            primary: true
            enabled: userField.text.length > 0 && passwordField.text.length > 0
            onClicked: root.signIn()
        }
    }
    TextLabel {
        width: parent.width
        visible: view.rejected && !view.reading
        text: qsTr("Incorrect user name or password.")
        color: Theme.color.danger
        wrapMode: Text.Wrap
    }
    TextLabel {
        width: parent.width
        visible: view.checked && root.nobody
        text: qsTr("The password is kept in memory until Raftarium exits and is never written to disk.")
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    Row {
        visible: !root.nobody
        spacing: Theme.gap
        TextLabel { anchors.verticalCenter: parent.verticalCenter; text: qsTr("Signed in as %1.").arg(view.signedIn) }
        PushButton {
            visible: !view.remote
            text: qsTr("Sign out")
            onClicked: view.signOut()
        }
    }
    ErrorBox {
        width: parent.width
        visible: view.error.length > 0
        text: qsTr("The list of users could not be read.")
        server: view.error
        onAgain: view.readAgain()
    }
    TextLabel {
        width: parent.width
        visible: view.loaded && view.checked && !view.whole
        text: qsTr("Only root can list other users.")
        quiet: true
        wrapMode: Text.Wrap
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: view.limitNote
        quiet: true
        wrapMode: Text.Wrap
    }
    Flow {
        width: parent.width
        spacing: Theme.gap
        visible: root.session.controllable && view.loaded && view.error.length === 0 && (!view.checked || (!root.nobody && view.whole))
        enabled: !root.session.api.readOnly
        PushButton { text: qsTr("Add a user…"); onClicked: dialog.ask(UserForm.AddUser, {}) }
        PushButton { text: qsTr("Add a role…"); onClicked: dialog.ask(UserForm.AddRole, {}) }
        PushButton { text: view.checked ? qsTr("Disable authentication…") : qsTr("Enable authentication…"); onClicked: dialog.ask(view.checked ? UserForm.Disable : UserForm.Enable, {}) }
    }
    Column {
        width: parent.width
        visible: view.users.count > 0
        TableHead { id: head; width: parent.width; columns: [{title: qsTr("User"), width: 128}, {title: qsTr("Roles")}, {title: "", width: 32}] }
        Repeater {
            model: view.users
            Item {
                id: user
                required property userLine row
                width: parent.width
                height: Math.max(Theme.bodySize * 2.1, held.implicitHeight + Theme.gapSmall)
                TableCell { at: head.places[0]; text: user.row.name; isData: true; font.weight: Font.DemiBold }
                TableCell { id: held; at: head.places[1]; text: Array.from(user.row.roles).join(", "); isData: true; wrapMode: Text.Wrap }
                Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line }
                IconButton {
                    id: userMore
                    anchors { right: parent.right; verticalCenter: parent.verticalCenter }
                    visible: root.session.controllable && !root.session.api.readOnly
                    text: "⋯"
                    hint: qsTr("Actions for user %1").arg(user.row.name)
                    onClicked: userMenu.popup(userMore, userMore.width - userMenu.width, userMore.height)
                }
                PopupMenu {
                    id: userMenu
                    heading: user.row.name
                    MenuEntry { text: qsTr("Grant a role…"); onTriggered: dialog.ask(UserForm.GrantRole, {user: user.row.name}) }
                    MenuEntry { text: qsTr("Revoke the last role…"); why: user.row.roles.length > 0 ? "" : qsTr("This user has no roles."); onChosen: dialog.ask(UserForm.RevokeRole, {user: user.row.name, role: user.row.roles[user.row.roles.length - 1]}) }
                    MenuEntry { text: qsTr("Change password…"); onTriggered: dialog.ask(UserForm.ChangePassword, {user: user.row.name}) }
                    MenuLine {}
                    MenuEntry { text: qsTr("Delete…"); danger: true; onTriggered: dialog.ask(UserForm.DeleteUser, {user: user.row.name}) }
                }
            }
        }
    }
    Column {
        width: parent.width
        visible: view.roles.count > 0
        TableHead { id: roleHead; width: parent.width; columns: [{title: qsTr("Role"), width: 112}, {title: qsTr("Permission"), width: 112}, {title: qsTr("Keys")}, {title: "", width: 32}] }
        Repeater {
            model: view.roles
            Column {
                id: role
                required property roleLine row
                width: parent.width
                Repeater {
                    model: role.row.may
                    Item {
                        id: line
                        required property permissionLine modelData
                        required property int index
                        width: role.width
                        height: Math.max(Theme.bodySize * 2.1, keys.implicitHeight + Theme.gapSmall / 2)
                        TableCell { at: roleHead.places[0]; text: line.index === 0 ? role.row.name : ""; isData: true; font.weight: Font.DemiBold }
                        TableCell { at: roleHead.places[1]; text: line.modelData.what }
                        TableCell { id: keys; at: roleHead.places[2]; text: line.modelData.keys; wrapMode: Text.Wrap }
                        IconButton {
                            id: roleMore
                            anchors { right: parent.right; verticalCenter: parent.verticalCenter }
                            visible: root.session.controllable && !root.session.api.readOnly
                            text: "⋯"
                            hint: qsTr("Actions for role %1").arg(role.row.name)
                            onClicked: roleMenu.popup(roleMore, roleMore.width - roleMenu.width, roleMore.height)
                        }
                        PopupMenu {
                            id: roleMenu
                            heading: role.row.name
                            MenuEntry { text: qsTr("Grant a permission…"); why: role.row.name === "root" ? qsTr("This role has full access.") : ""; onChosen: dialog.ask(UserForm.GrantKeys, {role: role.row.name}) }
                            MenuEntry {
                                text: qsTr("Revoke this permission…")
                                why: line.modelData.keys.length > 0 ? "" : qsTr("This role has no permissions.")
                                onChosen: dialog.ask(UserForm.RevokeKeys, {role: role.row.name, from: line.modelData.from, to: line.modelData.to})
                            }
                            MenuLine {}
                            MenuEntry { text: qsTr("Delete role…"); danger: true; onTriggered: dialog.ask(UserForm.DeleteRole, {role: role.row.name}) }
                        }
                    }
                }
                Rectangle { width: parent.width; height: 1; color: Theme.color.line }
            }
        }
    }
    UserDialog { id: dialog; session: root.session; view: view }
}
