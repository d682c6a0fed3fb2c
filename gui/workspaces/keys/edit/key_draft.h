// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyDraft writes a key that the user creates or edits. Every write is a transaction that compares the key's mod
// revision: a new key must not exist, and an edited key must be unchanged. Otherwise the draft reports a conflict, and
// only overwrite() replaces the key. The key keeps its lease unless the user sets `lease`.
#pragma once

#include "gui/session/models/session_model.h"

#include <QByteArray>
#include <QObject>
#include <QQmlEngine>
#include <QString>

#include <optional>

namespace raftarium::gui {

class KeyDraft : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(double modRevision READ modRevision NOTIFY changed)      // of the edited key; 0 when creating
    Q_PROPERTY(QString lease READ lease WRITE setLease NOTIFY changed)  // hex, as typed; empty: none
    Q_PROPERTY(QString refusal READ refusal NOTIFY changed)             // why the last write failed
    Q_PROPERTY(
        double conflict READ conflict NOTIFY changed)  // the key's actual mod revision; 0: deleted; -1: no conflict

public:
    using SessionModel::SessionModel;
    double modRevision() const { return static_cast<double>(m_modRevision); }
    QString lease() const { return m_lease; }
    void setLease(const QString& lease);
    QString refusal() const { return m_refusal; }
    double conflict() const { return m_conflict ? static_cast<double>(m_conflict->modRevision) : -1; }

    Q_INVOKABLE void beginCreate();
    Q_INVOKABLE void beginEdit(const QByteArray& key, double modRevision, const QString& lease);
    Q_INVOKABLE void write(const QByteArray& key, const QByteArray& value);
    // Replaces the version that `conflict` names. For any other key it does the same as write().
    Q_INVOKABLE void overwrite(const QByteArray& key, const QByteArray& value);
    Q_INVOKABLE void dismiss();  // the form has changed: a write in flight no longer affects it

signals:
    void changed();
    void written(const QByteArray& key);

private:
    void followSession() override;
    struct Version {
        QByteArray key;
        std::int64_t modRevision = 0;
    };
    struct Write {
        Version expected;
        QByteArray value;
        std::optional<QString> lease;  // nullopt: the key keeps its lease
        int attempt = 0;
    };
    void writeIfUnchanged(const Version& expected, const QByteArray& value);
    void readKey(const Write& write, std::function<void(const client::KeyValue&)> done);
    void commit(const Write& write);
    void reportConflict(const Write& write, const client::KeyValue& current);
    void reportFailure(const Write& write, const QString& text);

    QByteArray m_key;  // empty when creating
    std::int64_t m_modRevision = 0;
    QString m_lease, m_refusal;
    bool m_leaseChosen = false;
    std::optional<Version> m_conflict;
    int m_attempt = 0;  // counts the states of the form
};

}  // namespace raftarium::gui
