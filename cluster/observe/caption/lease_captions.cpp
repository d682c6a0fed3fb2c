// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions describe leases, and the clients that hold a lock by renewing one.

#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/feed/sentences.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/lock_holders.h"

#include <algorithm>

namespace raftarium::observe::captions {
namespace {

const ClientStatus* holderOf(const ClusterState& state, const Lease& lease) {
    const auto holder = std::ranges::find_if(state.clients, [&lease](const ClientStatus& client) {
        return client.actsAsLockHolder() && client.operation.lease == lease.id;
    });
    return holder == state.clients.end() ? nullptr : &*holder;
}

CaptionFact describeRenewal(const Context& context, const Lease& lease) {
    const ClientStatus* const holder = holderOf(context.state, lease);
    const base::Text name = holder != nullptr ? base::Text{RAFTARIUM_TEXT("Caption", "{0}'s lease"), {holder->name}}
                                              : base::Text{RAFTARIUM_TEXT("Caption", "lease {0}"),
                                                           {base::hexId(static_cast<std::uint64_t>(lease.id))}};
    return context.caption(
        RAFTARIUM_TEXT("Caption",
                       "{0} renews {1} for {2} s at {3}. Only the leader times leases, so this needs no log entry"),
        {context.self(), name, lease.ttlSeconds, clockText(context.history, context.event.atNs)});
}

MaybeCaption describeRestartedLease(const Context& context, const Lease& lease) {
    const NodeState* const node = context.node();
    if (node == nullptr || !isLeader(node) || !node->leases.contains(lease.id)) return std::nullopt;
    if (const ClientStatus* const holder = holderOf(context.state, lease))
        return context.caption(
            RAFTARIUM_TEXT("Caption",
                           "{0} restarts {1}'s lease, because a new leader does not know when it was last renewed"),
            {context.self(), holder->name});
    if (lockHolder(context.state) != nullptr) return std::nullopt;  // the holder's lease matters more
    return context.caption(templateOf(Say::leasesRestarted), {context.self()});
}

MaybeCaption describeGrant(const Context& context, const Lease& lease) {
    constexpr std::uint64_t kMaxEntries = 32;
    MaybeCaption caption = context.sentence();
    if (!caption) return caption;
    const LogView& log = context.node()->log;
    for (std::uint64_t back = 0; back < std::min(log.commitIndex, kMaxEntries); ++back)
        if (const LogEntry* const entry = log.find(log.commitIndex - back);
            entry != nullptr && entry->operation->kind == OperationKind::leaseGrant &&
            entry->operation->lease == lease.id && entry->operation->number < lease.ttlSeconds)
            return context.caption(CaptionKind::change,
                                   RAFTARIUM_TEXT("Caption",
                                                  "Lease {0} is granted for {1} s instead of {2} s, so that it "
                                                  "can outlast an election. The minimum is 1.5 times the "
                                                  "election timeout that the node started with"),
                                   {base::leaseIdText(lease.id), lease.ttlSeconds, entry->operation->number});
    return caption;
}

// Without a leader, the feed has a line for each node that applies a grant or a revocation.
bool wasReportedBefore(const Context& context, const LeaseChanged& change) {
    const auto isSame = [&change](const Event& event) {
        const auto& one = std::get<LeaseChanged>(event.kind);
        return one.lease.id == change.lease.id && one.kind == change.kind;
    };
    return latest(context.history, context.event.atNs - 1, kindSet<LeaseChanged>(), isSame, kMaxEventsVisited / 10)
        .has_value();
}

bool hasExpiredBefore(const Context& context, const Lease& lease) {
    const auto last = context.earlier(context.event.node, kindSet<LeaseChanged>(), [&lease](const Event& event) {
        return std::get<LeaseChanged>(event.kind).lease.id == lease.id;
    });
    return last && std::get<LeaseChanged>(last->kind).kind == LeaseChange::expired;
}

MaybeCaption describeAbandonedLease(const Context& context, const LeaseChanged& change) {
    const auto last = context.earlier(0, kindSet<Shared<ClientStatus>>(), [&change](const Event& event) {
        const ClientStatus& client = *std::get<Shared<ClientStatus>>(event.kind);
        return client.verb == ClientVerb::lock && client.operation.lease == change.lease.id;
    });
    const ClientStatus client = last ? *std::get<Shared<ClientStatus>>(last->kind) : ClientStatus();
    if (client.phase != ClientPhase::gone || !client.actsAsLockHolder()) return std::nullopt;
    return context.caption(
        change.kind == LeaseChange::expired
            ? RAFTARIUM_TEXT("Caption", "The lease that {0} left behind has expired, so {1} starts to revoke it")
            : RAFTARIUM_TEXT("Caption", "{1} revokes the lease that {0} left behind, which deletes the lock's key"),
        {client.name, context.self()});
}

}  // namespace

MaybeCaption describeRemovedHolder(const Context& context, const ClientStatus& client) {
    const NodeState* const leader = context.state.node(leadershipOf(context.state).leader);
    if (!client.actsAsLockHolder() || leader == nullptr || !leader->leases.contains(client.operation.lease) ||
        hasLostLock(context.state, client))
        return std::nullopt;
    return context.caption(
        RAFTARIUM_TEXT("Caption", "{0} leaves without releasing the lock, so its key stays until the lease expires"),
        {client.name});
}

MaybeCaption describeLock(const Context& context, const ClientStatus& client) {
    const ClusterState& state = context.state;
    const std::string node = state.nameOf(client.node);
    const ClientStatus* const holder = lockHolder(state);
    if (client.revision == 0) {
        if (client.phase == ClientPhase::rejected) return describeRejection(context, client);
        if (client.phase != ClientPhase::waiting) return std::nullopt;
        if (holder != nullptr && !client.results.empty())
            return context.caption(
                holder->phase == ClientPhase::answered
                    ? RAFTARIUM_TEXT("Caption", "{0} waits for the lock, which {1} holds by renewing a lease")
                    : RAFTARIUM_TEXT("Caption", "{0} waits for the lock, which {1} holds but cannot renew"),
                {client.name, holder->name});
        return context.caption(RAFTARIUM_TEXT("Caption", "{0} requests the lock through {1}"), {client.name, node});
    }
    if (client.phase == ClientPhase::rejected)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} learns that the lease has expired, and stops acting as the lock's holder"),
            {client.name});
    if (client.phase != ClientPhase::answered)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} cannot renew the lease through {1}, but still acts as the lock's holder"),
            {client.name, node});
    if (holder != &client) return std::nullopt;
    if (const ClientStatus* former = formerLockHolder(state))
        return context.caption(RAFTARIUM_TEXT("Caption", "{0} holds the lock now, but {1} still acts as its holder"),
                               {client.name, former->name});
    const auto isRival = [](const ClientStatus& other) {
        return other.verb == ClientVerb::lock && other.revision == 0 && other.phase == ClientPhase::waiting;
    };
    if (context.stepping && std::ranges::any_of(state.clients, isRival))
        return context.caption(
            RAFTARIUM_TEXT("Caption",
                           "{0} holds the lock, because {0}'s write was the first in the log to find it free"),
            {client.name});
    return context.caption(RAFTARIUM_TEXT("Caption", "{0} holds the lock, and keeps it by renewing a lease of {1} s"),
                           {client.name, client.operation.number});
}

MaybeCaption describe(const Context& context, const LeaseChanged& change) {
    if (change.cause == LeaseCause::newLeader) return describeRestartedLease(context, change.lease);
    const NodeState* const node = context.node();
    const bool leads = isLeader(node);
    if (!leads && wasReportedBefore(context, change)) return std::nullopt;
    if (change.kind == LeaseChange::granted) return describeGrant(context, change.lease);
    if (change.kind == LeaseChange::renewed && context.stepping && leads)
        return withKind(CaptionKind::detail, describeRenewal(context, change.lease));
    if (change.kind != LeaseChange::revoked && (change.kind != LeaseChange::expired || !leads)) return std::nullopt;
    if (change.kind == LeaseChange::expired && hasExpiredBefore(context, change.lease))
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "{0} tries again at {1} to revoke the expired lease, because its last "
                                              "attempt has not been applied"),
                               {context.self(), clockText(context.history, context.event.atNs)});
    if (const ClientStatus* const holder = holderOf(context.state, change.lease);
        holder != nullptr && context.event.node == leadershipOf(context.state).leader)
        return context.caption(change.kind == LeaseChange::expired
                                   ? RAFTARIUM_TEXT("Caption", "{0}'s lease has expired, so {1} starts to revoke it")
                                   : RAFTARIUM_TEXT("Caption", "{1} revokes {0}'s lease, which deletes the lock's key"),
                               {holder->name, context.self()});
    if (MaybeCaption abandoned = leads ? describeAbandonedLease(context, change) : std::nullopt) return abandoned;
    for (const ClientStatus& client : context.state.clients)
        if (client.verb == ClientVerb::lock && client.revision == 0 && !client.results.empty() &&
            client.operation.lease == change.lease.id && leads)
            return context.caption(
                change.kind == LeaseChange::expired
                    ? RAFTARIUM_TEXT("Caption",
                                     "{0} did not get the lock, so the lease of that attempt expires unused, and {1} "
                                     "starts to revoke it")
                    : RAFTARIUM_TEXT("Caption",
                                     "{1} revokes the unused lease of {0}'s attempt to lock, which deletes no key"),
                {client.name, context.self()});
    return context.sentence(kindSet<ProcessChanged>());
}

}  // namespace raftarium::observe::captions
