// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/host/view_list.h"

#include "gui/views/host/view_registry.h"

#include <QCoreApplication>
#include <QEvent>

#include <utility>

namespace raftarium::gui {

ViewList::ViewList(QObject* parent) : QObject(parent) { QCoreApplication::instance()->installEventFilter(this); }

QStringList ViewList::names() {
    QStringList all;
    for (const ViewEntry& entry : stageViews()) all.append(QString::fromStdString(std::string(entry.name)));
    return all;
}

QStringList ViewList::titles() {
    QStringList all;
    for (const ViewEntry& entry : stageViews()) all.append(entry.title());
    return all;
}

int ViewList::indexOf(const QString& name) const { return static_cast<int>(names().indexOf(name)); }

bool ViewList::showsStorage(int index) const {
    return index >= 0 && std::cmp_less(index, stageViews().size()) &&
           stageViews()[static_cast<std::size_t>(index)].showsStorage;
}

bool ViewList::eventFilter(QObject* object, QEvent* event) {
    if (event->type() == QEvent::LanguageChange && object == QCoreApplication::instance()) emit titlesChanged();
    return QObject::eventFilter(object, event);
}

}  // namespace raftarium::gui
