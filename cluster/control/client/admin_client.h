// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Telemetry and control of one node, over its admin socket.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/clock/cluster_clock.h"
#include "cluster/observe/event.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::telemetry::v1 {
class EventBatch;
}

namespace raftarium::client {

// Reads a node's telemetry until destroyed; reconnects with the last sequence after a break (a node that is restarted
// comes back by itself). Callbacks run on a thread of the stream.
class TelemetryStream {
public:
    struct Callbacks {
        // Decoded events of one batch, FullState first after each (re)connect, StreamEnded after each break.
        std::function<void(std::uint64_t node, std::vector<observe::Event>)> onEvents;
        // The raw batch, for recording; may be empty.
        std::function<void(std::uint64_t node, const telemetry::v1::EventBatch&)> onBatch;
        clock::ClockPtr clock = clock::ClusterClock::realTime();  // stamps StreamEnded
    };
    // `address`: "unix:/path". `node` = expected node id, or 0.
    static std::unique_ptr<TelemetryStream> open(const std::string& address, std::uint64_t node, Callbacks callbacks);
    virtual ~TelemetryStream() = default;
};

struct PaceSettings {
    std::int64_t tickNs = 0;                              // 0 = leave
    std::uint32_t heartbeatTicks = 0, electionTicks = 0;  // 0 = leave
    int preVote = -1, checkQuorum = -1;                   // -1 = leave
};

// Fields that are not set keep their value.
struct HoldSettings {
    std::optional<bool> backendCommit{}, watchCatchUp{}, compaction{};
    std::uint32_t catchUpBatches = 0;  // run now, even if catch-up is held
};

struct ControlState {
    std::vector<observe::LinkFaults> links;
    observe::Pace pace;
    std::vector<observe::Message> held;
    observe::DiskFaults disk;
    bool still = false;  // nothing is to be sent, applied or stored (a disk that hangs counts as done)
    observe::Holds holds;
    std::uint64_t callsWaiting = 0;          // clients' writes and reads without an answer
    std::uint64_t lastEvent = 0;             // number of the last telemetry event: all that happened is told up to it
    std::vector<observe::NodeId> connected;  // members that messages reach now
    std::vector<observe::Message> delayed;   // the oldest 1,000 that wait at this node for their link's delay
    observe::NodeId leader = 0;              // as this node knows it
    observe::TimeNs leaderLeaseNs = 0;       // how much longer this node ignores candidates
    std::vector<telemetry::Member> members;  // according to the entries that this node has applied
    // This is the result of the last beginChange(), once it is known.
    std::optional<base::Status> changeResult;
};

struct MemberChange {
    enum class Kind : std::uint8_t { add, addLearner, promote, remove, update };
    Kind kind = Kind::add;
    std::uint64_t id = 0;
    std::string peerUrl{};  // for add, addLearner and update
};

// These are the requests of clients that a node's Raft loop got at one instant.
struct AdmittedRequests {
    std::string encoded;  // ClientInputs of control.proto
    int count = 0;
    bool hasOthersWrite = false;  // one of them is an edit in Keys, or a write of another program
    bool onlyAbandons = false;
};

class ControlClient {
public:
    static std::unique_ptr<ControlClient> create(const std::string& address);
    virtual ~ControlClient() = default;
    virtual base::Result<ControlState> setLinkFaults(const std::vector<observe::LinkFaults>& links) = 0;
    virtual base::Result<ControlState> clearLinkFaults() = 0;
    virtual base::Result<ControlState> setDiskFaults(const observe::DiskFaults& faults) = 0;
    virtual base::Result<ControlState> setPace(const PaceSettings& pace) = 0;
    using HeldAction = observe::HeldAction;
    // A default-made id stands for all held messages.
    virtual base::Result<ControlState> resolveHeld(const observe::MessageKey& id, HeldAction action) = 0;
    virtual base::Result<ControlState> campaign() = 0;
    virtual base::Result<ControlState> runOutTimer() = 0;  // its election timer runs out, also one that is held
    virtual base::Result<ControlState> trimLog() = 0;
    virtual base::Result<ControlState> setVoters(const std::vector<std::uint64_t>& voters) = 0;  // asked of the leader
    // Holds its election timer, but lets the time pass for which it ignores candidates.
    virtual base::Result<ControlState> waitOutLeader(bool on) = 0;
    virtual base::Result<ControlState> forgetLeader() = 0;  // it stops ignoring candidates at once
    // Returns once the target leads. The timeout follows `clock`.
    virtual base::Result<ControlState> transferLeadership(
        std::uint64_t target, const clock::ClusterClock& clock = *clock::ClusterClock::realTime()) = 0;
    virtual base::Result<ControlState> state() = 0;
    virtual base::Result<ControlState> setHolds(const HoldSettings& holds) = 0;
    // In lockstep, admits the `replayed` requests, or else those that are waiting at the node.
    virtual base::Result<AdmittedRequests> admitRequests(const std::string& /*replayed*/) {
        return base::Error{base::Errc::unimplemented, "this node does not run in lockstep"};
    }
    // Returns at once. The result appears in state().
    virtual base::Result<ControlState> beginChange(const MemberChange& /*change*/) {
        return base::Error{base::Errc::unimplemented, "this node changes the membership only through etcd's API"};
    }
};

}  // namespace raftarium::client
