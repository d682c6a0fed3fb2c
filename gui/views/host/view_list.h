// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ViewList gives QML the registry of stage views. An index refers to the order of the registry.
#pragma once

#include <QObject>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class ViewList : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON
    Q_PROPERTY(QStringList names READ names CONSTANT)
    Q_PROPERTY(QStringList titles READ titles NOTIFY titlesChanged)

public:
    explicit ViewList(QObject* parent = nullptr);

    static QStringList names();
    static QStringList titles();
    Q_INVOKABLE int indexOf(const QString& name) const;  // -1 if there is no such view
    Q_INVOKABLE bool showsStorage(int index) const;

signals:
    void titlesChanged();

protected:
    bool eventFilter(QObject* object, QEvent* event) override;
};

}  // namespace raftarium::gui
