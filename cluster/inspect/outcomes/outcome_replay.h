// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OutcomeReplay fills an OutcomeTable by applying a member's WAL to a store in memory, because the WAL records neither
// revisions nor the branch that a transaction took. It changes no file. Use it on one thread at a time.
#pragma once

#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/outcomes/outcome_table.h"

#include <memory>
#include <string>

namespace raftarium::inspect {

class OutcomeReplay {
public:
    OutcomeReplay(std::string walDirectory, std::shared_ptr<OutcomeTable> table);
    ~OutcomeReplay();

    // The first call replays the log from index 1. If the log starts later, it replays from the member's database.
    // Later calls read only the new records, unless a new leader has replaced entries.
    base::Status catchUp(const ProgressCallback& progress);

    // Replays the log from index 1 and checks the result against the database that `database` describes. Returns false
    // if the log does not lead to that database.
    base::Result<bool> replayWholeLog(const OfflineInfo& database, const ProgressCallback& progress);

    // Copies the outcomes of the entries that `store` has replayed, which needs no second store.
    base::Status copyFrom(const OfflineStore& store, base::Text whyNoEarlier, const ProgressCallback& progress);

    static bool hasFirstSegment(const std::string& directory);  // reads only file names
    static base::Text logStartsTooLate();                       // the usual value of `whyNoEarlier`

private:
    struct State;
    std::unique_ptr<State> m_state;
};

}  // namespace raftarium::inspect
