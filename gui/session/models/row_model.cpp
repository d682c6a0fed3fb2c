// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/row_model.h"

namespace raftarium::gui {

QHash<int, QByteArray> Rows::rolesOf(const QMetaObject& type) {
    QHash<int, QByteArray> names{{kWholeRow, "row"}};
    for (int i = 0; i < type.propertyCount(); ++i) names[kWholeRow + 1 + i] = type.property(i).name();
    return names;
}

QList<int> Rows::changedRoles(const QMetaObject& type, const void* before, const void* after) {
    QList<int> roles{kWholeRow};
    for (int i = 0; i < type.propertyCount(); ++i)
        if (type.property(i).readOnGadget(before) != type.property(i).readOnGadget(after)) roles << kWholeRow + 1 + i;
    return roles;
}

}  // namespace raftarium::gui
