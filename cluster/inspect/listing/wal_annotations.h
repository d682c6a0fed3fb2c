// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalAnnotations holds what `wal dump` can know about a record only after reading the whole WAL: the names of the
// members, whether an entry was overwritten, and its result.
#pragma once

#include "cluster/inspect/listing/wal_summary.h"
#include "cluster/inspect/outcomes/outcome_table.h"
#include "cluster/inspect/wal/wal_overview.h"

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
    WalOverview overview;
    MemberNames names;
    const OutcomeTable* outcomes = nullptr;  // null if the results are unknown

    void add(const WalSeen& seen);  // call it for each record, in order
    RecordFate fateOf(const WalMark& mark) const { return recordFate(overview.evidenceOf(mark)); }
    AnnotatedRecord annotate(const WalMark& mark, std::string_view data) const;
};

}  // namespace raftarium::inspect
