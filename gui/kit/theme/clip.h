// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The clipboard for QML.
#pragma once

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class Clip : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON

public:
    using QObject::QObject;
    Q_INVOKABLE void copy(const QString& text) const;
    Q_INVOKABLE void select(const QString& text) const;  // for the middle button, where a system has that
    // A command as it runs in a terminal, also where its program is not on the path: `runnable` says how it is written.
    Q_INVOKABLE void copyCommand(const QString& command) const;
    static void setRunnable(QString (*runnable)(const QString& command)) { s_runnable = runnable; }

private:
    inline static QString (*s_runnable)(const QString&) = nullptr;
};

}  // namespace raftarium::gui
