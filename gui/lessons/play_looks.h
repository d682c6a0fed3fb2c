// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the stage looks while a schedule is played, in a lesson or in the laboratory (StageItem::looks).
#pragma once

#include "cluster/schedule/schedule.h"

#include <QStringList>

namespace raftarium::gui {

inline QStringList looksOfPlay(const schedule::Schedule& played) {
    QStringList looks{QStringLiteral("scripted"), QStringLiteral("values")};
    if (played.leader.empty() && !schedule::hasWrites(played)) looks << QStringLiteral("ballots");
    return looks;
}

}  // namespace raftarium::gui
