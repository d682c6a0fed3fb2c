// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions tell which writes and revision numbers of a history may differ from etcd's.
#pragma once

#include "cluster/inspect/outcomes/history_version.h"

namespace raftarium::inspect {

class OfflineStore;

// A deletion that certainly ran has no effect if the key was already gone.
inline bool mayHaveNoEffect(const HistoryVersion& version) {
    return version.uncertain || (version.deleted && !version.existed);
}

// Returns true if `revision` is before the latest, but follows a request that etcd may or may not have applied. The
// replayed store then has only a guess for that revision, and only a StoreHistory knows the alternatives.
bool isUncertainPastRevision(const OfflineStore& store, std::int64_t revision);

}  // namespace raftarium::inspect
