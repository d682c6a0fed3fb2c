// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This is the private state of an OfflineStore, shared by offline_loading.cpp and offline_reads.cpp.
#pragma once

#include "cluster/inspect/offline/database_file.h"
#include "cluster/inspect/offline/member_files.h"
#include "cluster/inspect/offline/member_log.h"
#include "cluster/inspect/offline/offline_store.h"
#include "cluster/inspect/offline/replayed_store.h"

#include <memory>
#include <mutex>
#include <optional>

namespace raftarium::inspect {

struct OfflineStore::State {
    base::Status openDatabase(const ProgressCallback& progress);
    base::Status readLog(const ProgressCallback& progress);
    base::Status applyNext(const raft::Entry& entry);
    ChangeOrigin originOf(raft::Index index) const;
    KeyPage finishPage(KeyPage page) const;
    // Replaces an error from mvcc with one that names the cause.
    base::Error explain(const base::Error& error, std::int64_t revision) const;

    OfflineOptions options;
    MemberFiles files;
    std::mutex replayMutex;  // held during replay(); guards the next two
    std::optional<MemberLog> log;
    bool replayEnded = false;

    std::mutex mutex;  // guards the rest
    OfflineInfo info;
    std::unique_ptr<DatabaseFile> database;
    std::unique_ptr<ReplayedStore> replayed;
};

}  // namespace raftarium::inspect
