// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalAnnotations holds what `wal dump` can know about a record only after reading the whole WAL: the names of the
// members, whether an entry was overwritten, and its result.
#pragma once

#include "cluster/inspect/listing/wal_summary.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/wal/wal_marks.h"
#include "cluster/inspect/wal/wal_overwrites.h"

#include <memory>
#include <optional>
#include <string>

namespace raftarium::inspect {

struct AnnotatedRecord {
    WalSummary summary;
    std::optional<base::Text> result;
    std::optional<EntryOutcome> outcome;
    bool overwritten = false;
};

struct WalAnnotations {
    std::string nodeId = "0", clusterId = "0";
    WalMark state;  // the last HardState
    WalOverwrites overwrites;
    MemberNames names;
    std::unique_ptr<OfflineStore> store;  // null if the results are unknown

    void add(const WalSeen& seen);  // call it for each record, in order
    // Replays the whole log if possible, and otherwise the entries that the database does not have yet.
    void replay(const std::string& walDirectory);
    AnnotatedRecord annotate(const WalRecordInfo& record) const;
};

}  // namespace raftarium::inspect
