// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RemoteVersion asks a remote cluster which version of etcd it runs.
#pragma once

#include "gui/models/followed_session.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class RemoteVersion : public QObject {
    Q_OBJECT
    QML_ELEMENT
    // Set the session only while its cluster is remote.
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged)
    Q_PROPERTY(QString version READ version NOTIFY versionChanged)  // empty until a member has responded

public:
    using QObject::QObject;

    Session* session() const { return m_session; }
    void setSession(Session* session);
    QString version() const { return m_version; }

signals:
    void sessionChanged();
    void versionChanged();

private:
    void request();
    void setVersion(const QString& version);

    FollowedSession m_session;
    QString m_version;
    int m_requests = 0;  // only the response to the last request counts
};

}  // namespace raftarium::gui
