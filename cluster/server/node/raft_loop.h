// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What can be asked of the raft loop. Everything here runs on the loop's own thread, in the order in which it was
// posted (Node::post); completions run there, too.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/watch/watch.h"
#include "cluster/server/node/calls.h"
#include "cluster/server/node/telemetry/telemetry_event.h"
#include "cluster/server/raft/message.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::node {

// Whether anything would still happen if nobody sent, asked or waited any more.
struct Rest {
    bool still = true;               // nothing is to be sent, applied or stored (a disk that hangs counts as done)
    std::uint64_t callsWaiting = 0;  // clients' writes and reads without an answer
    std::uint64_t lastEvent = 0;     // the number of the last telemetry event: all that happened is told up to it
    std::vector<std::uint64_t> connected{};      // members that messages reach now
    std::uint64_t leader = 0;                    // as this member knows it
    base::Nanoseconds leaderLeaseNs = 0;         // how much longer this member ignores candidates
    std::vector<MessageInfo> delayed{};          // the oldest messages that wait here for their link's delay
    std::optional<base::Status> changeResult{};  // of the last beginChange(), once it is known
};

class RaftLoop {
public:
    virtual ~RaftLoop() = default;

    // --- Clients -----------------------------------------------------------------------------------------------------
    // Watch streams; sinks are called on this thread.
    virtual void openWatchStream(mvcc::WatchSink& sink, std::function<void(mvcc::StreamId)> done) = 0;
    virtual void closeWatchStream(mvcc::StreamId stream, std::function<void()> closed) = 0;
    virtual void createWatch(mvcc::StreamId stream, mvcc::WatchRequest request,
                             std::function<void(base::Result<mvcc::WatchCreated>)> done) = 0;
    virtual void cancelWatch(mvcc::StreamId stream, mvcc::WatchId watch, std::function<void(bool existed)> done) = 0;
    // The stream's sink has room again after it refused a batch.
    virtual void retryWatchStream(mvcc::StreamId stream) = 0;
    // Answered through the stream's sink (Store::requestWatchProgress).
    virtual void requestWatchProgress(mvcc::StreamId stream) = 0;

    // The next three are the leader's to answer. Another member answers Errc::unavailable with the leader's id as text
    // (hex; 0 = ask again later), and the caller forwards the call there.
    // confirmLeadership: without an error, a majority took this member for its leader after the call, or the cluster
    // is paused and this member believes that it leads.
    virtual void confirmLeadership(ReadDone done) = 0;
    virtual void renewLease(std::int64_t id, RenewDone done) = 0;
    virtual void promoteMember(std::uint64_t id, MembersDone done) = 0;

    // A write did not fit into this member's store: raises the alarm NOSPACE, unless that is done or under way.
    // `done` is called once the alarm is applied, or its proposal has failed.
    virtual void raiseNoSpace(ReadDone done) = 0;
    // The client of this proposal has left. If the proposal still waits for a leader, it fails and is never proposed.
    virtual void abandonProposal(std::uint64_t requestId) = 0;

    // --- Cluster -----------------------------------------------------------------------------------------------------
    // Changes of members, with etcd's checks (members/membership_rules.h). A new member without an id gets one.
    virtual void addMember(Member member, MemberAddedDone done) = 0;
    virtual void removeMember(std::uint64_t id, MembersDone done) = 0;
    virtual void updateMember(std::uint64_t id, std::vector<std::string> peerUrls, MembersDone done) = 0;
    virtual void moveLeader(std::uint64_t target, ReadDone done) = 0;

    // --- Peers -------------------------------------------------------------------------------------------------------
    // A MsgSnap whose store content lies whole and synced at `path`, a file in Node::snapshotDirectory(); the loop
    // moves or deletes it.
    virtual void receiveSnapshot(raft::Message message, const MessageId& id, const std::string& path) = 0;
    virtual void peerUnreachable(std::uint64_t peer) = 0;
    // So much of the store that a member is being sent has left.
    virtual void snapshotSent(std::uint64_t peer, std::uint64_t bytesDone, std::uint64_t bytesTotal) = 0;
    // Another member refuses this one's first start, because it knows that there was an earlier one. Ends the node with
    // `text`, unless this member has published itself meanwhile.
    virtual void knownToPeer(const std::string& text) = 0;

    // --- Telemetry and control ---------------------------------------------------------------------------------------
    // All that a new subscriber begins with: an event of the kind FullState, taken between two others; its sequence is
    // that of the last event before it.
    virtual telemetry::Event fullState() = 0;
    // Replaces the faults of the named links. Errc::invalidArgument (control_limits.h), and nothing changes.
    virtual base::Status setLinkFaults(const std::vector<LinkFaults>& links) = 0;
    virtual void clearLinkFaults() = 0;
    virtual std::vector<LinkFaults> linkFaults() const = 0;
    // Of the disk under the log. Errc::invalidArgument, as above.
    virtual base::Status setDiskFaults(const DiskFaults& faults) = 0;
    virtual DiskFaults diskFaults() const = 0;
    virtual base::Status setPace(const Pace& pace) = 0;  // Errc::invalidArgument, as above
    virtual Pace pace() const = 0;
    virtual std::vector<MessageInfo> heldMessages() const = 0;
    // A zero id: all held messages. Errc::notFound: no message with that id is held or delayed.
    virtual base::Status resolveHeld(const MessageId& id, HeldAction action) = 0;
    virtual void campaign() = 0;
    // The election timer runs out now, also one that is held: a leader checks its quorum then.
    virtual void runOutTimer() = 0;
    virtual void forgetLeader() = 0;
    virtual base::Status trimLog() = 0;       // see LogSnapshots::requestTrim()
    virtual void waitOutLeader(bool on) = 0;  // see raft/raft.h
    // Proposes that these members vote, and all others learn. Errc::invalidArgument says why it does not.
    virtual base::Status setVoters(const std::vector<std::uint64_t>& voters) = 0;
    virtual Rest rest() = 0;
    // Pauses or resumes background work, and then lets `catchUpBatches` batches through to unsynced watchers.
    // Errc::invalidArgument if that number is too large.
    virtual base::Status setHolds(const Holds& holds, std::uint32_t catchUpBatches) = 0;
    virtual Holds holds() const = 0;
    // In lockstep, the next turn performs the `replayed` requests, or else the waiting ones. Returns those requests.
    virtual std::vector<ClientInput> admitRequests(const std::vector<ClientInput>& /*replayed*/) { return {}; }
    // Begins a membership change that needs no admission, because the supervisor requests it. See Rest::changeResult.
    virtual void beginChange(const ClientInput& /*change*/) {}
};

}  // namespace raftarium::node
