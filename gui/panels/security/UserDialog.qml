// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog asks for the details of a change to users, roles or permissions. If the cluster rejects the change, the
// dialog reopens with the error and the previous input.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Dialog {
    id: root

    required property Session session
    required property UsersView view
    property string refused
    readonly property int act: form.act
    readonly property bool asksPassword: act === UserForm.AddUser || act === UserForm.ChangePassword
        || act === UserForm.Enable

    // `what` holds initial values for the form's properties.
    function ask(act: int, what: var) {
        form.user = form.password = form.role = form.key = ""
        for (const name in what)
            form[name] = what[name]
        form.act = act
        refused = ""
        open()
        if (!danger)
            (user.visible ? user : role.visible && act === UserForm.AddRole ? role : password.visible ? password
                : key.visible ? key : roles).forceActiveFocus()
    }

    title: [
        qsTr("Add a user"),
        qsTr("Delete the user %1?").arg(form.user),
        qsTr("Change the password for %1").arg(form.user),
        qsTr("Grant a role to %1").arg(form.user),
        qsTr("Revoke the role %1 from %2?").arg(form.role).arg(form.user),
        qsTr("Add a role"),
        qsTr("Delete the role %1?").arg(form.role),
        qsTr("Grant a permission to %1").arg(form.role),
        qsTr("Revoke this permission from %1?").arg(form.role),
        qsTr("Enable authentication?"),
        qsTr("Disable authentication?")
    ][act]
    body: {
        if (act === UserForm.Enable && view.hasRoot)
            return qsTr("Clients will have to sign in and can do only what their roles allow. "
                        + "Raftarium stays signed in as root.")
        if (act === UserForm.Enable)
            return qsTr("Clients will have to sign in and can do only what their roles allow. "
                        + "Authentication requires a root user with full access, so choose a root password.")
        if (act === UserForm.Disable)
            return qsTr("Anyone who can connect will have full access. Users and roles are kept.")
        if (act === UserForm.DeleteRole)
            return qsTr("Users with this role will lose the permissions it grants.")
        if (act === UserForm.AddUser)
            return qsTr("A user without a password can sign in only with a client certificate "
                        + "whose common name matches the user name.")
        return ""
    }
    yes: [qsTr("Add"), qsTr("Delete"), qsTr("Change"), qsTr("Grant"), qsTr("Revoke"), qsTr("Add"), qsTr("Delete"),
        qsTr("Allow"), qsTr("Revoke"), qsTr("Enable"), qsTr("Disable")][act]
    readonly property var takesAway: [UserForm.DeleteUser, UserForm.RevokeRole, UserForm.DeleteRole,
        UserForm.RevokeKeys, UserForm.Disable]
    danger: takesAway.includes(act)
    command: form.command
    ready: form.validationError.length === 0 && !form.busy
    onAccepted: form.perform()

    UserForm {
        id: form
        session: root.session
        rootExists: root.view.hasRoot
        onDone: {
            if (form.act === UserForm.Enable
                || (form.act === UserForm.ChangePassword && form.user === root.view.signedIn))
                root.view.signIn(form.act === UserForm.Enable ? "root" : form.user, form.password)
            else if (form.act === UserForm.Disable)
                root.view.signOut()
            else
                root.view.readAgain()
            root.session.actions.say(qsTr("Done."), form.command, false)
            form.password = ""
        }
        onFailed: text => {
            root.refused = text
            root.open()
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: form.validationError
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    ErrorBox {
        width: parent.width
        visible: root.refused.length > 0
        text: qsTr("The cluster rejected the request.")
        server: root.refused
        canRetry: false
    }
    Field {
        id: user
        width: parent.width
        visible: root.act === UserForm.AddUser
        text: form.user
        placeholderText: qsTr("name")
        onTextEdited: form.user = text
        onAccepted: password.forceActiveFocus()
    }
    Field {
        id: password
        width: parent.width
        visible: root.asksPassword
        text: form.password
        placeholderText: root.act === UserForm.Enable ? qsTr("root password") : qsTr("password")
        echoMode: TextInput.Password
        onTextEdited: form.password = text
        onAccepted: root.accept()
    }
    Field {
        id: role
        width: parent.width
        visible: root.act === UserForm.AddRole
        text: form.role
        placeholderText: qsTr("role name")
        onTextEdited: form.role = text
        onAccepted: root.accept()
    }
    Flow {
        id: roles
        width: parent.width
        spacing: Theme.gapSmall
        visible: root.act === UserForm.GrantRole
        Repeater {
            model: root.view.roleNames
            PushButton {
                required property string modelData
                text: modelData
                isData: true
                checked: form.role === modelData
                onClicked: form.role = modelData
            }
        }
        TextLabel {
            visible: root.view.roleNames.length === 0
            text: qsTr("There are no roles yet. Add one first.")
            quiet: true
        }
    }
    Segments {
        width: parent.width
        visible: root.act === UserForm.GrantKeys
        choices: [qsTr("read"), qsTr("write"), qsTr("read and write")]
        current: form.access
        onChosen: index => form.access = index
    }
    Segments {
        width: parent.width
        visible: root.act === UserForm.GrantKeys
        choices: [qsTr("key prefix"), qsTr("this key"), qsTr("all keys")]
        current: form.reach
        onChosen: index => form.reach = index
    }
    Field {
        id: key
        width: parent.width
        visible: root.act === UserForm.GrantKeys && form.reach < 2
        text: form.key
        placeholderText: qsTr("key")
        onTextEdited: form.key = text
        onAccepted: root.accept()
    }
}
