// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OutcomeReplay fills an OutcomeTable for a member's WAL, which records neither revisions nor the branch that a
// transaction took. It replays the entries that it can, and asks a LogModel about the others, so callers need not know
// whether the WAL was purged. It changes no file. Use it on one thread at a time.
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

    // The first call reads the whole log. Later calls read only the new records, unless a new leader has replaced
    // entries.
    base::Status catchUp(const ProgressCallback& progress);
    // Reads the whole log, and keeps no store in memory. Pass the member's store if it is loaded.
    base::Status readOnce(const OfflineStore* store, const ProgressCallback& progress);
    // Like readOnce(), but infers what the database had applied instead of replaying it, which would take a second
    // store in memory. Outcomes before the last compaction may then be less exact.
    base::Status infer(const OfflineStore& store, const ProgressCallback& progress);

    static bool hasFirstSegment(const std::string& directory);  // reads only file names

private:
    struct State;
    std::unique_ptr<State> m_state;
};

}  // namespace raftarium::inspect
