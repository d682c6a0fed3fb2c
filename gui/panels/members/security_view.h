// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How clients reach the members of the open cluster, with which certificates, and until when those are good. Read from
// the cluster's files now and then while the panel is shown, on a pool thread.
#pragma once

#include "cluster/control/tls_report.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QElapsedTimer>
#include <QStringList>
#include <QVariantList>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class SecurityView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool loaded READ loaded NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)  // why there is nothing to show
    Q_PROPERTY(bool tls READ tls NOTIFY changed)         // else clients need nothing
    Q_PROPERTY(bool remote READ remote NOTIFY changed)   // only our own connection is known, not the cluster's settings
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(QString text READ text NOTIFY changed)
    // [{whose, isName, subject, issuer, issuedBy (in words, if it is this cluster's own), hosts, serial, file, until (a
    // date), left (a text), state: good, soon, over or bad, problem}]
    Q_PROPERTY(QVariantList certificates READ certificates NOTIFY changed)
    // Who shows what, in short: [{whose, text, state: as above, or none (no certificate is needed)}]
    Q_PROPERTY(QVariantList summary READ summary NOTIFY changed)
    Q_PROPERTY(bool peerTls READ peerTls NOTIFY changed)           // between the members
    Q_PROPERTY(QStringList flags READ flags NOTIFY changed)        // of a member's command line, as they are
    Q_PROPERTY(QString secureCommand READ secureCommand CONSTANT)  // starts a cluster whose clients show certificates

public:
    static constexpr int kSoonDays = 30;

    using PlayheadFollower::PlayheadFollower;

    bool loaded() const { return m_loaded; }
    QString error() const { return m_error; }
    bool tls() const { return m_report.tls != control::ClientTls::off; }
    bool remote() const { return m_remote; }
    QString title() const;
    QString text() const;
    QVariantList certificates() const;
    QVariantList summary() const;
    bool peerTls() const { return m_report.peerTls; }
    QStringList flags() const;
    QString secureCommand() const;

    Q_INVOKABLE void readAgain();
    void show(control::TlsReport report);  // as if it had been read

signals:
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    QString m_cluster;
    QElapsedTimer m_readAt;
    bool m_reading = false, m_loaded = false, m_remote = false;
    QString m_error;
    control::TlsReport m_report;
};

}  // namespace raftarium::gui
