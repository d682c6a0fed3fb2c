// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The raft loop's side of telemetry. It asks the budget before an event is made, so that an event that is left out
// costs a few nanoseconds, and hands the events of a step to the hub. At rest they go out as they are, with their step.
// Under load it joins progress: of the log appends, syncs, commits and applies of a few milliseconds one event each
// remains, in an order that was true (appended, on disk, acknowledged, committed, applied). Any other state event ends
// such a group at once, and so does the end of the load. Used from one thread.
#pragma once

#include "cluster/common/telemetry/sampling.h"
#include "cluster/server/node/telemetry/telemetry_budget.h"
#include "cluster/server/node/telemetry/telemetry_hub.h"
#include "cluster/server/node/telemetry/wal_reports.h"
#include "cluster/server/raft/types.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace raftarium::node {

class TelemetryPublisher {
public:
    // The publisher takes WalWritten events from `wal`, if it is given, and puts them before the WalSynced that covers
    // them.
    // `clock` stamps the events that the publisher creates itself. Without it, they get the time of publish().
    explicit TelemetryPublisher(TelemetryHub& hub, WalReports* wal = nullptr, const base::Clock* clock = nullptr);

    // Once a step, before the first event. The budget and the batches follow real time, here and in publish().
    void begin(base::Nanoseconds now);
    bool listening() const { return m_listening; }
    // More happens than is reported.
    bool loaded() const { return m_listening && m_budget.loaded(); }

    // Whether to make and add() an event that may be left out; a refusal is counted.
    bool admits(std::uint64_t identity) {
        if (!m_listening) return false;
        if (m_budget.admits(identity)) return true;
        ++m_leftOut;
        return false;
    }
    bool admits(const MessageId& id) { return admits(telemetry::samplingIdentity(id)); }
    // The same for an entry's key and watch events. Their number is not known before: addKeyEvents() gives it
    // afterwards.
    bool admitsKeysOf(std::uint64_t requestId) { return m_budget.admits(requestId); }
    void addKeyEvents(std::uint64_t reported, std::uint64_t leftOut);

    // A joined event has no cause of its own.
    void add(telemetry::EventKind kind, base::Nanoseconds now, const telemetry::Cause& cause = {});
    void addEntries(std::span<const raft::Entry> entries, base::Nanoseconds now, const telemetry::Cause& cause = {});
    // At the end of a step: hands over the events that are due. `all`: all of them, now.
    void publish(base::Nanoseconds now, bool all = false);
    base::Nanoseconds nextDueNs() const;  // max() if nothing waits

private:
    template <typename T>
    struct Joined {
        base::Nanoseconds atNs = 0;
        T value;
    };
    bool join(const telemetry::EventKind& kind, base::Nanoseconds now);
    void closeGroup();
    std::optional<telemetry::WalWritten> takeWalWrites();
    void pushWalWrites(base::Nanoseconds now);
    template <typename T>
    void put(std::optional<Joined<T>>& joined);
    void push(telemetry::EventKind kind, base::Nanoseconds now, const telemetry::Cause& cause = {});
    bool groupEmpty() const { return !m_synced && !m_commit && !m_applied && !m_saved && m_progress.empty(); }

    TelemetryHub& m_hub;
    WalReports* m_wal;
    const base::Clock* m_clock;
    TelemetryBudget m_budget;
    bool m_listening = false;
    base::Nanoseconds m_now = 0;
    base::Nanoseconds m_dueNs = 0;
    std::uint64_t m_leftOut = 0;
    std::vector<TelemetryEvent> m_events;
    // The open group.
    std::optional<std::size_t> m_appendedAt;  // in m_events
    std::optional<Joined<telemetry::WalSynced>> m_synced;
    std::optional<Joined<telemetry::CommitAdvanced>> m_commit;
    std::optional<Joined<telemetry::Applied>> m_applied;
    std::optional<Joined<telemetry::BackendSaved>> m_saved;
    std::map<std::uint64_t, std::optional<Joined<telemetry::ProgressChanged>>> m_progress;  // by peer
};

}  // namespace raftarium::node
