// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Snapshots of the log: this member's own every --snapshot-count entries, and the store's content for a member too far
// behind.
//
// A received one goes through these steps, each of which a restart can take up again: the store's file stands as
// <index>.snap.db; then the .snap file and its WAL mark are durable; then the file replaces the backend.
#pragma once

#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/store.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/loop/reader_gate.h"
#include "cluster/server/node/loop/start_state.h"
#include "cluster/server/node/loop/wal_writer.h"
#include "cluster/server/node/members/applied_members.h"
#include "cluster/server/node/messages/transport.h"
#include "cluster/server/node/telemetry/telemetry_publisher.h"
#include "cluster/server/node/upkeep/backend_commits.h"
#include "cluster/server/raft/raw_node.h"
#include "cluster/server/storage/backend/lmdb_backend.h"

#include <spdlog/logger.h>

#include <cstdint>
#include <map>
#include <string>

namespace raftarium::node {

struct LogSnapshotsParts {
    const Config& config;
    const StartState& start;
    base::FileSystem& fileSystem;
    raft::RawNode& raft;
    mvcc::Store& store;
    auth::UserStore& users;
    storage::LmdbBackend& backend;
    ReaderGate& gate;
    BackendCommits& commits;
    WalWriter& walWriter;
    Transport& transport;
    AppliedMembers& members;
    TelemetryPublisher& telemetry;
    spdlog::logger& log;
};

class LogSnapshots {
public:
    LogSnapshots(LoopHost& host, const LogSnapshotsParts& parts)
        : m_host(host), m_parts(parts), m_index(parts.start.snapshotIndex) {}

    // Begins a snapshot when enough has been applied since the last one.
    void step(base::Nanoseconds);
    base::Nanoseconds nextDueNs() const { return kNever; }  // applying is what makes one due
    bool isDue() const { return !m_saving && m_host.applied().index - m_index > m_parts.config.snapshotCount; }
    // Takes a snapshot at the next step if anything new has been applied, and then keeps no entries before it.
    base::Status requestTrim();
    bool canBeginTrim() const { return m_isTrimRequested && !m_saving; }
    // The WAL writer has saved it: the log in memory lets older entries go.
    void saved(const SnapshotPtr& snapshot);

    // A MsgSnap of the core for a member that is behind; `id` is its message's. Not while one is on its way there.
    bool sendingTo(std::uint64_t peer) const { return m_sendingTo.contains(peer); }
    void send(raft::Message message, const MessageId& id);
    // So much of it has left.
    void sent(std::uint64_t peer, std::uint64_t bytesDone, std::uint64_t bytesTotal);

    // A store lies at `path` (RaftLoop::receiveSnapshot). False: it is not wanted, and the file is gone. Else the
    // message may be stepped, and received() must follow.
    bool accept(const raft::Message& message, const std::string& path);
    // The message with the accepted store was stepped: if the core did not want it, the file goes.
    void received(raft::Index index);
    // The WAL writer has saved a received one: it replaces store and membership. False: that failed, and the node ends.
    bool install(const SnapshotPtr& snapshot);

private:
    void finishSending(std::uint64_t peer, const std::string& path, bool isSent);
    void compact(raft::Index snapshotIndex, raft::Index keep);
    SnapshotPtr snapshotNow() const;
    std::string receivedPath(raft::Index index) const;

    LoopHost& m_host;
    LogSnapshotsParts m_parts;
    raft::Index m_index;  // of the newest one
    bool m_saving = false;
    bool m_isTrimRequested = false;
    bool m_savesForTrim = false;
    std::map<std::uint64_t, telemetry::SnapshotProgress> m_sendingTo;  // by member, as last told
};

}  // namespace raftarium::node
