// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AboutInfo provides the versions and the location of the license texts for the About dialog.
#pragma once

#include <QCoreApplication>
#include <QDir>
#include <QObject>
#include <QQmlEngine>

namespace raftarium::gui {

class AboutInfo : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString version READ version CONSTANT)
    Q_PROPERTY(QString qtVersion READ qtVersion CONSTANT)          // of the library that is loaded
    Q_PROPERTY(QString licenseFolder READ licenseFolder CONSTANT)  // empty if the app is not installed

public:
    using QObject::QObject;

    QString version() const { return QCoreApplication::applicationVersion(); }
    QString qtVersion() const { return QString::fromLatin1(qVersion()); }
    QString licenseFolder() const {
        const QDir folder(QCoreApplication::applicationDirPath() + QStringLiteral("/../share/doc/raftarium/licences"));
        return folder.exists() ? folder.canonicalPath() : QString();
    }
};

}  // namespace raftarium::gui
