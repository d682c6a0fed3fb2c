// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// UserForm holds and validates the input for a change to users, roles or permissions. It shows the equivalent command
// and performs the change.
#pragma once

#include "gui/panels/security/user_command.h"
#include "gui/session/models/session.h"

#include <QObject>
#include <QPointer>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class UserForm : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session MEMBER m_session NOTIFY changed)
    Q_PROPERTY(Act act MEMBER m_act NOTIFY changed)
    Q_PROPERTY(QString user MEMBER m_user NOTIFY changed)
    Q_PROPERTY(QString password MEMBER m_password NOTIFY changed)
    Q_PROPERTY(QString role MEMBER m_role NOTIFY changed)
    Q_PROPERTY(int access MEMBER m_access NOTIFY changed)  // read, write, both
    Q_PROPERTY(int reach MEMBER m_reach NOTIFY changed)    // a prefix, a single key or all keys
    Q_PROPERTY(QString key MEMBER m_key NOTIFY changed)
    Q_PROPERTY(QByteArray from MEMBER m_from NOTIFY changed)  // the permission that RevokeKeys revokes
    Q_PROPERTY(QByteArray to MEMBER m_to NOTIFY changed)
    Q_PROPERTY(bool rootExists MEMBER m_rootExists NOTIFY changed)
    Q_PROPERTY(QString validationError READ validationError NOTIFY changed)  // empty if the form is valid
    Q_PROPERTY(QString command READ command NOTIFY changed)
    Q_PROPERTY(bool busy READ busy NOTIFY changed)

public:
    // The values match UserCommand::Kind.
    enum Act {
        AddUser,
        DeleteUser,
        ChangePassword,
        GrantRole,
        RevokeRole,
        AddRole,
        DeleteRole,
        GrantKeys,
        RevokeKeys,
        Enable,
        Disable
    };
    Q_ENUM(Act)

    using QObject::QObject;

    QString validationError() const;
    QString command() const;
    bool busy() const { return m_busy; }
    UserCommand value() const;

    Q_INVOKABLE void perform();

signals:
    void changed();
    void done();
    void failed(const QString& text);

private:
    client::Servers servers() const;

    QPointer<Session> m_session;
    Act m_act = AddUser;
    QString m_user, m_password, m_role, m_key;
    int m_access = 2, m_reach = 0;
    bool m_rootExists = false, m_busy = false;
    QByteArray m_from, m_to;
};

}  // namespace raftarium::gui
