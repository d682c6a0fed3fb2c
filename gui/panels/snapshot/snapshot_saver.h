// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SnapshotSaver saves a node's store as a snapshot file, like `etcdctl snapshot save`. An existing file is replaced
// only by a complete, verified snapshot.
#pragma once

#include "gui/session/models/session.h"

#include <QObject>
#include <QPointer>
#include <QtQml/qqmlregistration.h>

#include <atomic>
#include <memory>

namespace raftarium::gui {

class SnapshotSaver : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session MEMBER m_session NOTIFY changed)
    Q_PROPERTY(QString member MEMBER m_member NOTIFY changed)  // whose store
    Q_PROPERTY(QString file MEMBER m_file NOTIFY changed)      // as it is typed
    Q_PROPERTY(QString command READ command NOTIFY changed)    // that does the same
    Q_PROPERTY(bool busy READ busy NOTIFY changed)
    Q_PROPERTY(double share READ share NOTIFY changed)  // that has come, 0..1

public:
    using QObject::QObject;
    ~SnapshotSaver() override { cancel(); }

    QString command() const;
    bool busy() const { return m_work != nullptr; }
    double share() const { return m_share; }
    // Returns an unused file name in the Documents folder.
    Q_INVOKABLE QString suggestedFile() const;
    Q_INVOKABLE void save();
    Q_INVOKABLE void cancel();

signals:
    void changed();
    void saved(const QString& path, const QString& size);
    void failed(const QString& text);

private:
    struct Work {
        std::atomic<bool> canceled = false;
        std::atomic<double> share = 0;
    };
    client::Servers server() const;  // the member
    void timerEvent(QTimerEvent* event) override;

    QPointer<Session> m_session;
    QString m_member, m_file;
    std::shared_ptr<Work> m_work;  // while it is under way
    double m_share = 0;
    int m_timer = 0;
};

}  // namespace raftarium::gui
