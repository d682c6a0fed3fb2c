// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file chooses the stage's display options (StageItem::looks) for a schedule in a lesson or in Break Raft.
#pragma once

#include "cluster/schedule/schedule.h"
#include "gui/session/models/looks.h"

#include <QStringList>

#include <algorithm>

namespace raftarium::gui {

inline Looks looksForSchedule(const schedule::Schedule& played) {
    Looks looks{look::Scripted};
    // Value cells hide every entry that no client wrote, which would include membership changes.
    const bool changes = std::any_of(played.steps.begin(), played.steps.end(),
                                     [](const schedule::Step& step) { return step.act == schedule::Act::voters; });
    if (!changes) looks |= look::Values;
    if (played.leader.empty() && !schedule::hasWrites(played)) looks |= look::Ballots;
    return looks;
}

}  // namespace raftarium::gui
