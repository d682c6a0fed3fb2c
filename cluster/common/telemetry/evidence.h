// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These types say which parts of a node's state are known, and where the knowledge comes from. A Raftarium node reports
// everything itself. For an etcd process, some parts are inferred and the others are unknown.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace raftarium::telemetry {

// The numbers match telemetry.proto.
enum class Source : std::uint8_t {
    reported,  // by the node itself, or by its supervisor
    wire,      // seen in Raft messages
    disk,      // read from the node's WAL
    polled,    // from a Status request
    watched,   // from a watch
};

// A facet is a part of a node's state that is known or unknown as a whole. The numbers match telemetry.proto.
enum class Facet : std::uint8_t {
    role,          // the role, the term and the leader
    vote,          // the vote in the current term, and a candidate's tally
    log,           // the entries and the last index
    durableIndex,  // how much of the log is on disk
    commitIndex,
    appliedIndex,  // the applied index and the store's revision
    progress,      // a leader's view of its followers
    messages,      // the Raft messages that the node sends
    pace,          // the heartbeat interval and the election timeout
    timer,         // the deadline of the election timer
    rules,         // the Raft rules that the node applied
    requests,      // client requests and their responses
    store,         // key changes
    internals,     // watchers, leases, reads, fsync times and backend commits
};
inline constexpr std::size_t kFacetCount = static_cast<std::size_t>(Facet::internals) + 1;

// Evidence maps each known facet to its main source. By default, the node reports every facet.
class Evidence {
public:
    static constexpr Evidence none() {
        Evidence evidence;
        evidence.m_sources.fill(kUnknown);
        return evidence;
    }

    constexpr bool has(Facet facet) const { return m_sources[static_cast<std::size_t>(facet)] != kUnknown; }
    constexpr std::optional<Source> sourceOf(Facet facet) const {
        return has(facet) ? std::optional(m_sources[static_cast<std::size_t>(facet)]) : std::nullopt;
    }
    constexpr Evidence& set(Facet facet, Source source) {
        m_sources[static_cast<std::size_t>(facet)] = source;
        return *this;
    }
    constexpr Evidence& remove(Facet facet) { return set(facet, kUnknown); }

    constexpr bool isEmpty() const { return *this == none(); }
    constexpr bool isAllReported() const { return *this == Evidence(); }
    friend constexpr bool operator==(const Evidence&, const Evidence&) = default;

private:
    static constexpr auto kUnknown = static_cast<Source>(0xff);
    std::array<Source, kFacetCount> m_sources{};
};

}  // namespace raftarium::telemetry
