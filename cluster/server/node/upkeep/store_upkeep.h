// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The store's background work, in small steps: rows of compactions, watchers that catch up; and the compactions that
// --auto-compaction-mode asks for.
#pragma once

#include "cluster/server/mvcc/store.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/loop/reader_gate.h"
#include "cluster/server/node/requests/answers.h"
#include "cluster/server/node/upkeep/auto_compaction.h"

#include <spdlog/logger.h>

#include <functional>
#include <vector>

namespace raftarium::node {

class StoreUpkeep {
public:
    StoreUpkeep(LoopHost& host, const base::Clock& clock, mvcc::Store& store, ReaderGate& gate, Answers& answers,
                base::Nanoseconds compactionPause)
        : m_host(host),
          m_clock(clock),
          m_store(store),
          m_gate(gate),
          m_answers(answers),
          m_compactionPauseNs(compactionPause) {}

    // A watcher may have something to catch up with.
    void soon();
    // Watches are not recorded, so in lockstep they must not decide when the loop takes a turn. They are then served
    // between turns, by serveWatchers(), which returns true if there is more to do.
    void setRepeatable(bool repeatable) { m_repeatable = repeatable; }
    bool serveWatchers();
    // Runs `work` when the rows of all compactions that are applied by now are deleted, or when the node ends.
    void whenCompacted(std::function<void()> work);
    void runWaiting();
    // A held compaction still runs while a defragmentation or a physical compaction request waits for it.
    void setHolds(mvcc::BackgroundHolds holds) {
        m_holds = holds;
        soon();
    }
    // Runs up to `batches` catch-up batches now, even if catch-up is held.
    void catchUp(std::uint32_t batches);
    void step(base::Nanoseconds now);
    base::Nanoseconds nextDueNs() const { return m_nextNs; }
    bool isIdle() const {
        return m_waiting.empty() && !m_answers.waitingForCompaction() && !m_store.compactionPending();
    }

private:
    void compacted();

    LoopHost& m_host;
    const base::Clock& m_clock;
    mvcc::Store& m_store;
    ReaderGate& m_gate;
    Answers& m_answers;
    const base::Nanoseconds m_compactionPauseNs;  // between two steps of a compaction
    mvcc::BackgroundHolds m_holds;
    bool m_repeatable = false, m_watchersWait = false;
    base::Nanoseconds m_nextNs = 0;
    base::Nanoseconds m_compactingSinceNs = 0;  // 0: no rows of a compaction are left
    std::vector<std::function<void()>> m_waiting;
};

// Proposes what AutoCompaction asks for.
class Compactor {
public:
    Compactor(LoopHost& host, AutoCompaction when, const mvcc::Store& store, spdlog::logger& log)
        : m_host(host), m_when(std::move(when)), m_store(store), m_log(log) {}
    void step(base::Nanoseconds now);
    base::Nanoseconds nextDueNs() const { return kNever; }  // a tick later is soon enough
    bool isEnabled() const { return m_when.on(); }

private:
    LoopHost& m_host;
    AutoCompaction m_when;
    const mvcc::Store& m_store;
    spdlog::logger& m_log;
};

}  // namespace raftarium::node
