// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PathList is the list model of the changes between two values, by path.
#pragma once

#include "gui/keys/value/text_lines.h"

#include <QAbstractListModel>
#include <QQmlEngine>

#include <utility>
#include <vector>

namespace raftarium::gui {

class PathList : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to ValueLines")

public:
    enum Roles { SignRole = Qt::UserRole + 1, PathRole, BeforeRole, AfterRole };

    using QAbstractListModel::QAbstractListModel;
    void show(std::vector<PathChange> changes) {
        if (changes == m_changes) return;
        beginResetModel();
        m_changes = std::move(changes);
        endResetModel();
    }
    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_changes.size());
    }
    QVariant data(const QModelIndex& index, int role) const override {
        if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
        const PathChange& change = m_changes[static_cast<std::size_t>(index.row())];
        switch (role) {
            case SignRole:
                return change.sign == ' ' ? QString() : QString(QLatin1Char(change.sign));
            case PathRole:
                return QString::fromStdString(change.path.empty() ? "/" : change.path);
            case BeforeRole:
                return QString::fromStdString(change.before);
            case AfterRole:
                return QString::fromStdString(change.after);
            default:
                return {};
        }
    }
    QHash<int, QByteArray> roleNames() const override {
        return {{SignRole, "sign"}, {PathRole, "path"}, {BeforeRole, "before"}, {AfterRole, "after"}};
    }

private:
    std::vector<PathChange> m_changes;
};

}  // namespace raftarium::gui
