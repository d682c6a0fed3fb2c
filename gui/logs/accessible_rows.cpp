// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/logs/accessible_rows.h"

#include <utility>

namespace raftarium::gui {

int AccessibleRows::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QHash<int, QByteArray> AccessibleRows::roleNames() const { return {{BoxRole, "box"}, {SpokenRole, "spoken"}}; }

QVariant AccessibleRows::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const AccessibleRow& row = m_rows[static_cast<std::size_t>(index.row())];
    return role == BoxRole ? QVariant(row.box) : role == SpokenRole ? QVariant(row.spoken) : QVariant();
}

void AccessibleRows::set(std::vector<AccessibleRow> rows) {
    if (rows == m_rows) return;
    if (rows.size() == m_rows.size()) {
        m_rows = std::move(rows);
        emit dataChanged(index(0), index(rowCount() - 1));
        return;
    }
    beginResetModel();
    m_rows = std::move(rows);
    endResetModel();
}

}  // namespace raftarium::gui
