// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Telemetry as values: what a node reports, and what the reducer, the feed and the views work on. The node makes them,
// the codec (codec.h) carries them.
#pragma once

#include "cluster/common/telemetry/client_status.h"
#include "cluster/common/telemetry/events.h"
#include "cluster/common/telemetry/full_state.h"
#include "cluster/common/telemetry/supervisor_events.h"

#include <cstdint>
#include <variant>

namespace raftarium::telemetry {

using EventVariant =
    std::variant<Shared<FullState>, StreamEnded, ProcessChanged, RoleChanged, TermChanged, VoteCast, VoteTally,
                 ElectionDeadline, MessageSent, MessageReceived, MessageDropped, MessageDelayed, LogAppended,
                 LogTruncated, LogCompacted, WalSynced, CommitAdvanced, Applied, ProgressChanged, ConfigurationChanged,
                 SnapshotProgress, KeyChanged, WatcherMoved, WatchDelivered, LeaseChanged, Compacted, AlarmChanged,
                 ClientRequest, FaultsChanged, PaceChanged, Lifecycle, Lost, ActionTaken, RuleFired, ReadServed,
                 DiskChanged, KeyRead, WalWritten, BackendSaved, WatcherAdvanced, WatchQueue, Holds,
                 Shared<ClientStatus>, ClockChanged>;

// Copied, moved and destroyed in one place: the code for so many alternatives takes the compiler seconds, which every
// source that keeps events would spend again.
class EventKind : public EventVariant {
public:
    using EventVariant::EventVariant;
    EventKind();
    EventKind(const EventKind& other);
    EventKind(EventKind&& other) noexcept;
    ~EventKind();
    EventKind& operator=(const EventKind& other);
    EventKind& operator=(EventKind&& other) noexcept;
    friend bool operator==(const EventKind& a, const EventKind& b);
};

struct Event {
    TimeNs atNs = 0;
    NodeId node = 0;             // 0 inside the node
    std::uint64_t sequence = 0;  // of the node; 0 for what the supervisor reports
    EventKind kind;
    Cause cause{};
    Source source = Source::reported;
    friend bool operator==(const Event&, const Event&) = default;
};

}  // namespace raftarium::telemetry
