// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RemoteForm holds and validates the addresses and credentials that the user enters to connect to a running cluster,
// or to join it as a learner.
#pragma once

#include "cluster/control/connect/connect.h"
#include "cluster/control/join/join.h"
#include "gui/app/opening/recent_items.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class RemoteForm : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool joins MEMBER m_joins NOTIFY changed)         // join as a learner instead of connecting as a client
    Q_PROPERTY(QString address MEMBER m_address NOTIFY changed)  // see parse_addresses.h
    Q_PROPERTY(QString ca MEMBER m_ca NOTIFY changed)
    Q_PROPERTY(QString certificate MEMBER m_certificate NOTIFY changed)
    Q_PROPERTY(QString key MEMBER m_key NOTIFY changed)
    Q_PROPERTY(QString user MEMBER m_user NOTIFY changed)
    Q_PROPERTY(QString password MEMBER m_password NOTIFY changed)
    Q_PROPERTY(QString keyPrefix MEMBER m_keyPrefix NOTIFY changed)  // only for connecting
    // The remaining inputs are only for joining. If the peer TLS files are empty, the client files are used.
    Q_PROPERTY(QString peerUrl MEMBER m_peerUrl NOTIFY changed)  // how the members reach this machine
    Q_PROPERTY(QString peerCa MEMBER m_peerCa NOTIFY changed)
    Q_PROPERTY(QString peerCertificate MEMBER m_peerCertificate NOTIFY changed)
    Q_PROPERTY(QString peerKey MEMBER m_peerKey NOTIFY changed)
    Q_PROPERTY(QString validationError READ validationError NOTIFY changed)  // empty if the form is valid
    Q_PROPERTY(QString command READ command NOTIFY changed)  // the equivalent command, without the password

public:
    // The inputs that the user can be asked to correct.
    enum Input { Address, User, Password, KeyPrefix, Ca };
    Q_ENUM(Input)

    using QObject::QObject;

    bool joins() const { return m_joins; }
    bool needsPassword() const { return !m_user.trimmed().isEmpty() && m_password.isEmpty(); }
    QString validationError() const;
    QString command() const;
    control::ConnectRequest connectRequest() const;
    // Returns one request per address, in order. The first address that responds is used.
    std::vector<control::JoinRequest> joinRequests() const;
    Input inputToCorrect(control::ConnectFailure failure) const;

    RecentItem item() const;
    void fill(const RecentItem& item);  // restores the input of a recent item, which has no password
    void fill(const control::ConnectRequest& request);
    void clearPassword();

signals:
    void changed();

private:
    QString inputError() const;  // like validationError(), but the password may be missing

    bool m_joins = false;
    QString m_address, m_ca, m_certificate, m_key, m_user, m_password, m_keyPrefix;
    QString m_peerUrl, m_peerCa, m_peerCertificate, m_peerKey;
};

// Returns the recent item that repeats this request. File paths become absolute, and the password is left out.
RecentItem recentItemOf(const control::ConnectRequest& request);

}  // namespace raftarium::gui
