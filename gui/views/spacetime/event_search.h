// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Finds what a person types in all that is kept: kinds of messages, what clients asked for, keys, the feed's sentences.
#pragma once

#include "cluster/observe/history.h"
#include "cluster/observe/subject.h"
#include "gui/session/models/feed_model.h"

#include <QString>

#include <vector>

namespace raftarium::gui {

struct SearchHit {
    observe::TimeNs atNs = 0;
    observe::Subject subject;
    QString text;
};

// The newest kHitsMax, in the order of time.
inline constexpr std::size_t kHitsMax = 2000;
std::vector<SearchHit> searchEvents(const observe::History& history, const FeedModel& feed, const QString& wanted);

}  // namespace raftarium::gui
