// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PathList is the list model of the changes between two values, by path.
#pragma once

#include "gui/session/models/row_model.h"

namespace raftarium::gui {

struct PathRow {
    Q_GADGET
    QML_VALUE_TYPE(pathRow)
    Q_PROPERTY(QString sign MEMBER sign CONSTANT)
    Q_PROPERTY(QString path MEMBER path CONSTANT)
    Q_PROPERTY(QString before MEMBER before CONSTANT)
    Q_PROPERTY(QString after MEMBER after CONSTANT)
public:
    QString sign, path, before, after;
    friend bool operator==(const PathRow&, const PathRow&) = default;
};

using PathList = RowModel<PathRow>;

}  // namespace raftarium::gui
