// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EtcdChoice holds the etcd program that the user has chosen for a new cluster, and finds out its version on a pool
// thread.
#pragma once

#include <QObject>
#include <QString>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include <cstdint>
#include <string>

namespace raftarium::gui {

class EtcdChoice : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the form")
    Q_PROPERTY(QString typed READ typed WRITE setTyped NOTIFY changed)  // empty means etcd on the PATH
    Q_PROPERTY(QString version READ version NOTIFY changed)             // empty unless the program can be used
    Q_PROPERTY(QString error READ error NOTIFY changed)                 // why it cannot be used

public:
    explicit EtcdChoice(QObject* parent = nullptr);

    QString typed() const { return m_typed; }
    void setTyped(const QString& typed);
    std::string program() const;  // as CreateOptions::etcdProgram
    QString version() const { return m_version; }
    QString error() const { return m_error; }
    QString whyNotReady() const;  // empty if the program can be used

    Q_INVOKABLE void check();  // runs the program with --version

signals:
    void changed();

private:
    QString m_typed, m_version, m_error;
    QTimer m_typingPause;
    bool m_checking = false;
    std::uint64_t m_checks = 0;  // only the result of the last check counts
};

}  // namespace raftarium::gui
