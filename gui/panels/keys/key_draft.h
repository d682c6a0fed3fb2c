// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A key and its value while a person writes them. Of a key that was looked at first, the write is done only if it is
// still as it was then, and keeps its lease unless that is changed here; any other key is written as `etcdctl put`
// does.
#pragma once

#include "gui/models/followed_session.h"

#include <QByteArray>
#include <QObject>
#include <QQmlEngine>
#include <QString>

namespace raftarium::gui {

class KeyDraft : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY changed)
    Q_PROPERTY(QByteArray key READ key NOTIFY changed)              // that was looked at; empty: none was
    Q_PROPERTY(double modRevision READ modRevision NOTIFY changed)  // of its last change; 0: it does not exist
    Q_PROPERTY(QString lease MEMBER m_lease NOTIFY changed)         // hex, as typed; empty: none
    Q_PROPERTY(QString refusal READ refusal NOTIFY changed)         // why the last write was not done
    Q_PROPERTY(bool overtaken READ overtaken NOTIFY changed)        // that is because the key has changed since

public:
    using QObject::QObject;
    Session* session() const { return m_session; }
    void setSession(Session* session);
    QByteArray key() const { return m_key; }
    double modRevision() const { return static_cast<double>(m_modRevision); }
    QString refusal() const { return m_refusal; }
    bool overtaken() const { return m_overtaken; }

    Q_INVOKABLE void begin(const QByteArray& key, double modRevision, const QString& lease);
    // Somebody has seen that the key, if it is this one, was changed at that revision, and writes over it all the same.
    Q_INVOKABLE bool isOf(const QByteArray& key) const { return !m_key.isEmpty() && key == m_key; }
    Q_INVOKABLE void lookAgain(double modRevision);
    Q_INVOKABLE void write(const QByteArray& key, const QByteArray& value);

signals:
    void changed();
    void written(const QByteArray& key);

private:
    FollowedSession m_session;
    QByteArray m_key;
    std::int64_t m_modRevision = 0;
    QString m_lease, m_refusal;
    bool m_overtaken = false;
};

}  // namespace raftarium::gui
