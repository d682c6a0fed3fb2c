// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the stage looks while a schedule is played, in a lesson or in the laboratory (StageItem::looks).
#pragma once

#include "cluster/schedule/schedule.h"

#include <QStringList>

#include <algorithm>

namespace raftarium::gui {

inline QStringList looksOfPlay(const schedule::Schedule& played) {
    QStringList looks{QStringLiteral("scripted")};
    // Cells with values fold away all that no client wrote, a change of the voters too.
    const bool changes = std::any_of(played.steps.begin(), played.steps.end(),
                                     [](const schedule::Step& step) { return step.act == schedule::Act::voters; });
    if (!changes) looks << QStringLiteral("values");
    if (played.leader.empty() && !schedule::hasWrites(played)) looks << QStringLiteral("ballots");
    return looks;
}

}  // namespace raftarium::gui
