// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions explain the events in a node's store, watchers and WAL, most of which have no line in the event feed.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <optional>
#include <string>

namespace raftarium::observe {

// Nullopt for other kinds of events.
std::optional<base::Text> explainStorageEvent(const Event& event, const ClusterState& before);
base::Text explainWalRecord(const WalRecord& record, const std::string& nodeName);

}  // namespace raftarium::observe
