// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// When the store's backend writes to disk what it has buffered: at intervals, after many changes, or because a snapshot
// needs it. The WAL keeps what is not written yet.
#pragma once

#include "cluster/server/mvcc/store.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/telemetry/telemetry_publisher.h"
#include "cluster/server/storage/backend/lmdb_backend.h"

#include <functional>

namespace raftarium::node {

class BackendCommits {
public:
    // --backend-batch-interval and --backend-batch-limit.
    BackendCommits(LoopHost& host, storage::LmdbBackend& backend, const mvcc::Store& store,
                   const TelemetryPublisher& publisher, base::Nanoseconds intervalNs, std::size_t limit)
        : m_host(host),
          m_backend(backend),
          m_store(store),
          m_telemetry(publisher),
          m_intervalNs(intervalNs),
          m_limit(limit) {}

    void start(base::Nanoseconds now);
    // Commits now. `onBackendThread`, if there is one, runs there after it, and its result replaces the commit's;
    // `done` runs on the raft loop.
    void commit(std::function<void(base::Status)> done,
                std::function<base::Status(base::Status)> onBackendThread = nullptr);
    // Commits without affecting the schedule. `done` runs on the backend's thread, even after the loop has ended.
    void commitUnscheduled(std::function<void(base::Status)> done);

    // Setting the hold commits the changes so far and then stops the periodic commits. Explicit commits still run, and
    // so does a commit when too many changes are buffered.
    void setHeld(bool held);
    bool committing() const { return m_committing; }
    std::size_t commitsInProgress() const { return m_inProgress; }  // each will post its result

    telemetry::BackendSaved saved() const;
    void report();           // call this when the size of the file changed without a commit
    void backendReplaced();  // call this when a snapshot was installed

    void step(base::Nanoseconds now);
    base::Nanoseconds nextDueNs() const;

private:
    struct Position {
        std::uint64_t consistentIndex = 0;
        std::int64_t revision = 0;
    };
    Position position() const { return {m_store.consistentIndex(), m_store.revision()}; }
    void committed(Position saved);
    void commitPending();

    LoopHost& m_host;
    storage::LmdbBackend& m_backend;
    const mvcc::Store& m_store;
    const TelemetryPublisher& m_telemetry;
    base::Nanoseconds m_intervalNs;
    std::size_t m_limit;
    bool m_committing = false;
    std::size_t m_inProgress = 0;
    bool m_held = false;
    Position m_saved;
    base::Nanoseconds m_lastNs = 0;
};

}  // namespace raftarium::node
