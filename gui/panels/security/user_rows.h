// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file defines the rows of users, roles and permissions for QML.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct UserLine {
    Q_GADGET
    QML_VALUE_TYPE(userLine)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QStringList roles MEMBER roles CONSTANT)

public:
    QString name;
    QStringList roles;
    const QString& key() const { return name; }
    friend bool operator==(const UserLine&, const UserLine&) = default;
};

struct PermissionLine {
    Q_GADGET
    QML_VALUE_TYPE(permissionLine)
    Q_PROPERTY(QString what MEMBER what CONSTANT)  // "read and write"
    Q_PROPERTY(QString keys MEMBER keys CONSTANT)  // "keys that start with app/"; empty if there is nothing to revoke
    Q_PROPERTY(QByteArray from MEMBER from CONSTANT)
    Q_PROPERTY(QByteArray to MEMBER to CONSTANT)

public:
    QString what, keys;
    QByteArray from, to;
    friend bool operator==(const PermissionLine&, const PermissionLine&) = default;
};

struct RoleLine {
    Q_GADGET
    QML_VALUE_TYPE(roleLine)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::PermissionLine> may MEMBER may CONSTANT)  // at least one line

public:
    QString name;
    QList<PermissionLine> may;
    const QString& key() const { return name; }
    friend bool operator==(const RoleLine&, const RoleLine&) = default;
};

}  // namespace raftarium::gui
