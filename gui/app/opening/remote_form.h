// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// JoinForm holds and validates the address and credentials that the user enters for a remote cluster.
#pragma once

#include "cluster/control/join/join.h"
#include "gui/app/opening/recent_items.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class JoinForm : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString address MEMBER m_address NOTIFY changed)  // see parse_addresses.h
    Q_PROPERTY(QString ca MEMBER m_ca NOTIFY changed)
    Q_PROPERTY(QString certificate MEMBER m_certificate NOTIFY changed)
    Q_PROPERTY(QString key MEMBER m_key NOTIFY changed)
    Q_PROPERTY(QString user MEMBER m_user NOTIFY changed)
    Q_PROPERTY(QString password MEMBER m_password NOTIFY changed)
    Q_PROPERTY(QString peerUrl MEMBER m_peerUrl NOTIFY changed)  // how the members reach this machine
    // TLS files for peer connections. If empty, the client files are used.
    Q_PROPERTY(QString peerCa MEMBER m_peerCa NOTIFY changed)
    Q_PROPERTY(QString peerCertificate MEMBER m_peerCertificate NOTIFY changed)
    Q_PROPERTY(QString peerKey MEMBER m_peerKey NOTIFY changed)
    Q_PROPERTY(QString validationError READ validationError NOTIFY changed)  // empty if the form is valid
    Q_PROPERTY(QString command READ command NOTIFY changed)  // the equivalent command, without the password

public:
    using QObject::QObject;

    QString validationError() const;
    QString command() const;
    // Returns one request per address, in order. The first address that responds is used.
    std::vector<control::JoinRequest> requests() const;
    RecentItem item() const;
    Q_INVOKABLE void fill(const raftarium::gui::RecentItem& item);  // restores the input of a recent item

signals:
    void changed();

private:
    QString m_address, m_ca, m_certificate, m_key, m_user, m_password;
    QString m_peerUrl, m_peerCa, m_peerCertificate, m_peerKey;
};

}  // namespace raftarium::gui
