// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/widgets/with_names.h"

#include "cluster/common/base/coding.h"

namespace raftarium::gui {

QString withNames(QString text, const Roster& roster) {
    constexpr qsizetype kDigitsLeast = 9;  // shorter ones, which nobody draws at random, could be any number
    for (const Roster::Node& node : roster.nodes())
        if (const QString id = QString::fromStdString(base::hexId(node.id));
            id.size() >= kDigitsLeast && !node.name.contains(id))
            text.replace(id, node.name);
    return text;
}

}  // namespace raftarium::gui
