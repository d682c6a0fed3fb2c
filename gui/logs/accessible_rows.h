// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AccessibleRows lists the rows of the log matrix for screen readers, which cannot read a drawing.
#pragma once

#include <QAbstractListModel>
#include <QRectF>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

struct AccessibleRow {
    QRectF box;
    QString spoken;
    friend bool operator==(const AccessibleRow&, const AccessibleRow&) = default;
};

class AccessibleRows : public QAbstractListModel {
    Q_OBJECT
    QML_ANONYMOUS

public:
    enum Roles { BoxRole = Qt::UserRole, SpokenRole };

    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    void set(std::vector<AccessibleRow> rows);

private:
    std::vector<AccessibleRow> m_rows;
};

}  // namespace raftarium::gui
