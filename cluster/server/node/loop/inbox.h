// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is handed to the raft loop, by its own thread or others. The loop takes all of it at once; each side holds the
// lock briefly.
#pragma once

#include "cluster/common/base/bytes.h"
#include "cluster/common/base/clock.h"
#include "cluster/server/node/calls.h"
#include "cluster/server/node/loop/wal_writer.h"
#include "cluster/server/node/raft_loop.h"

#include <atomic>
#include <functional>
#include <mutex>
#include <vector>

namespace raftarium::node {

struct Proposal {
    std::uint64_t id = 0;
    base::Bytes payload;
    ProposalDone done;
    std::uint64_t appKey = 0;  // see ClientInput
};

struct Received {
    raft::Message message;
    MessageId id;
};

struct InboxBatch {
    std::vector<Proposal> proposals;
    std::vector<Received> messages;
    std::vector<ReadDone> reads;
    std::vector<LogDone> logDone;
    std::vector<std::function<void(RaftLoop&)>> calls;

    bool empty() const {
        return proposals.empty() && messages.empty() && reads.empty() && logDone.empty() && calls.empty();
    }
    void clear();
};

class Inbox {
public:
    // `wake` runs on the thread that hands something over while the loop sleeps.
    explicit Inbox(std::function<void()> wake = nullptr) : m_wake(std::move(wake)) {}

    // --- Any thread --------------------------------------------------------------------------------------------------
    // Once the inbox is closed each of these returns false, and leaves what it was given as it was.
    bool propose(Proposal&& proposal);
    bool receive(Received&& received);
    bool read(ReadDone&& done);
    bool logDone(LogDone&& done);
    bool call(std::function<void(RaftLoop&)>&& work);
    bool empty() const { return !m_filled.load(std::memory_order_acquire); }
    // Also waits for wake-ups in progress, so that the thread they wake can be destroyed afterward.
    void close();

    // --- The raft loop -----------------------------------------------------------------------------------------------
    // Swaps what is there into `out` (which must be empty); false if nothing was.
    bool take(InboxBatch& out);
    // False: something is there. True: the next thing that is handed over wakes the loop.
    bool maySleep();

private:
    template <typename Vector, typename Value>
    bool push(Vector& queue, Value&& value);

    const std::function<void()> m_wake;
    std::mutex m_mutex;
    InboxBatch m_batch;
    std::atomic<bool> m_filled{false};  // changed with the lock
    std::atomic<int> m_wakesInProgress{0};
    bool m_sleeping = false;
    bool m_closed = false;
};

}  // namespace raftarium::node
