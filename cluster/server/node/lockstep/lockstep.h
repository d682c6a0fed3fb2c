// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Lockstep is the extra state of a node whose turns the supervisor schedules (cluster/common/clock/README.md). Between
// turns, the node only collects inputs here and serves observers. loop/loop_lockstep.cpp decides when a turn is due.
#pragma once

#include "cluster/server/node/lockstep/lockstep_transport.h"
#include "cluster/server/node/lockstep/request_queue.h"
#include "cluster/server/node/lockstep/run_digest.h"
#include "cluster/server/node/loop/wal_writer.h"

namespace raftarium::node {

struct Lockstep {
    Lockstep(Transport& real, clock::ClockFile& clockFile, std::uint64_t self, const std::string& ownUrl)
        : file(clockFile), startedNs(clockFile.instantNs), transport(real, clockFile, self, ownUrl) {}

    clock::ClockFile& file;
    const base::Nanoseconds startedNs;
    LockstepTransport transport;
    RequestQueue requests;
    RunDigest digest;
    int electionTimeoutTicks = 0;     // the last one in the digest
    std::uint64_t lastRequestId = 0;  // of the loop's own requests

    // These wait for the next turn.
    std::vector<LogDone> logDone;
    std::vector<std::function<void()>> results;  // of backend commits and snapshot transfers
    std::set<std::uint64_t> unreachable;

    base::Nanoseconds lastTurnNs = startedNs;
    base::Nanoseconds quietUntilNs = 0;  // the turns before this instant change nothing that others can notice
    std::size_t finishedTransfers = 0;   // whose results have not been through a turn yet
    bool walIsBusy = false;              // its result has not been through a turn yet
    std::function<void()> whenSettled;   // set while the node is stopping
};

}  // namespace raftarium::node
