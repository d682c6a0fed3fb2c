// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions apply one kind of event each to a WatchModel. reduceWatchModel() chooses among them.
#pragma once

#include "cluster/observe/storage/watch_model.h"

namespace raftarium::observe::watch_updates {

void addChange(WatchModel& model, const KeyChanged& change, TimeNs atNs);
void restoreChanges(WatchModel& model, const FullState& full);

void moveWatcher(WatchModel& model, const WatcherMoved& moved, TimeNs atNs);
void advanceWatcher(NodeState& node, const WatcherAdvanced& advanced, TimeNs atNs);
void addDelivery(NodeState& node, const WatchDelivered& delivered, TimeNs atNs);
void setQueue(NodeState& node, const WatchQueue& queue);
// Matches the model to `node.watchers`, which a full state has just replaced.
void restoreWatchers(NodeState& node, const FullState& full);

}  // namespace raftarium::observe::watch_updates
