// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/members/reconfiguration.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/node/leadership/member_programs.h"
#include "cluster/server/raft/conf/conf_changer.h"

#include <algorithm>
#include <utility>

namespace raftarium::node {

Surroundings Reconfiguration::surroundings() const {
    return {m_view.membership, m_view.self, m_host.now(),
            [this](std::uint64_t id) { return m_view.transport.connectedSince(id); }};
}

void Reconfiguration::propose(raft::ConfChange change, const ConfChangeContext& context, Done done) {
    change.id = m_host.nextRequestId();
    if (change.type != raft::ConfChangeType::removeNode)
        change.context = base::Bytes(confChangeContextToJson(context, false));
    m_changes.push_back({change.id, m_host.now() + m_host.requestTimeoutNs(), std::move(done)});
    if (m_raft.proposeConfChange(change) == raft::StepError::none) return;
    const Done failed = std::move(m_changes.back().done);
    m_changes.pop_back();
    failed(mvcc::makeError(m_host.leader() == 0 ? mvcc::ApiError::noLeader : mvcc::ApiError::proposalDropped));
}

void Reconfiguration::add(const Member& member, Done done) {
    if (!m_view.config.takesMembers)
        return done(
            base::Error{base::Errc::invalidArgument,
                        "cannot add members: this cluster runs with a Raft safety rule disabled for demonstration"});
    if (m_view.config.strictReconfigCheck) {
        if (auto safe = checkStrictAdd(surroundings(), member.learner); !safe) return done(safe.error());
    }
    raft::ConfChange change;
    change.type = member.learner ? raft::ConfChangeType::addLearnerNode : raft::ConfChangeType::addNode;
    change.nodeId = member.id;
    if (auto valid = checkChange(m_view.membership, change, {member, false}, m_view.learnersMax); !valid)
        return done(valid.error());
    propose(change, {member, false}, std::move(done));
}

void Reconfiguration::remove(std::uint64_t id, Done done) {
    raft::ConfChange change;
    change.type = raft::ConfChangeType::removeNode;
    change.nodeId = id;
    if (auto valid = checkChange(m_view.membership, change, {}, m_view.learnersMax); !valid) return done(valid.error());
    if (m_view.config.strictReconfigCheck) {
        if (auto safe = checkStrictRemove(surroundings(), id); !safe) return done(safe.error());
    }
    if (id == m_host.leader())
        removeLeader(std::move(change), std::move(done));
    else
        propose(std::move(change), {}, std::move(done));
}

// The leader hands over first. Otherwise, as in etcd, nobody leads from its removal until an election timeout after its
// end, and what members forward to it meanwhile is lost.
void Reconfiguration::removeLeader(raft::ConfChange change, Done done) {
    const auto& voters = m_view.conf.voters;
    const bool votes = std::find(voters.begin(), voters.end(), m_view.self) != voters.end();
    const std::uint64_t target = m_host.isLeader() || !votes ? m_view.transfer.successor() : m_view.self;
    if (target == 0 || target == change.nodeId) return propose(std::move(change), {}, std::move(done));
    m_view.log.info("transferring leadership to {} before removing {}", base::hexId(target),
                    base::hexId(change.nodeId));
    m_host.transferLeader(target);
    m_removals.push_back({std::move(change), m_host.now() + m_host.electionTimeoutNs(), std::move(done)});
}

void Reconfiguration::update(std::uint64_t id, std::vector<std::string> peerUrls, Done done) {
    raft::ConfChange change;
    change.type = raft::ConfChangeType::updateNode;
    change.nodeId = id;
    ConfChangeContext context;
    context.member.id = id;
    context.member.peerUrls = std::move(peerUrls);
    if (auto valid = checkChange(m_view.membership, change, context, m_view.learnersMax); !valid)
        return done(valid.error());
    context.member.learner = m_view.membership.members.at(id).learner;
    propose(std::move(change), context, std::move(done));
}

void Reconfiguration::promote(std::uint64_t id, Done done) {
    if (!m_host.isLeader()) return done(base::Error{base::Errc::unavailable, base::hexId(m_host.leader())});
    raft::ConfChange change;
    change.type = raft::ConfChangeType::addNode;
    change.nodeId = id;
    ConfChangeContext context;
    context.promote = true;
    if (auto valid = checkChange(m_view.membership, change, context, m_view.learnersMax); !valid)
        return done(valid.error());
    context.member = m_view.membership.members.at(id);
    context.member.learner = false;
    std::uint64_t ownMatch = 0;
    std::uint64_t learnerMatch = 0;
    for (const raft::ProgressView& progress : m_raft.progress()) {
        if (progress.id == m_view.self) ownMatch = progress.match;
        if (progress.id == id) learnerMatch = progress.match;
    }
    if (auto ready = checkCaughtUp(ownMatch, learnerMatch); !ready) return done(ready.error());
    if (m_view.config.strictReconfigCheck) {
        if (auto safe = checkStrictPromote(m_view.membership); !safe) return done(safe.error());
    }
    propose(std::move(change), context, std::move(done));
}

base::Status Reconfiguration::setVoters(const std::vector<std::uint64_t>& voters) {
    const auto refused = [](std::string why) { return base::Error{base::Errc::invalidArgument, std::move(why)}; };
    if (!m_host.isLeader()) return refused("this member is not the leader; send the request to the leader");
    if (voters.empty()) return refused("specify at least one voter");
    for (const std::uint64_t id : voters)
        if (!m_view.membership.members.contains(id))
            return refused(base::hexId(id) + " is not a member of this cluster");
    if (otherMembers(m_view.self, m_view.conf, m_view.transport) != OtherMembers::ours)
        return refused(
            "the cluster may contain an etcd member, which cannot apply joint changes; change one member at a time");
    const raft::ConfChangeV2 change = raft::changeToVoters(m_view.conf, voters);
    if (change.changes.empty() || m_raft.proposeConfChange(change) == raft::StepError::none) return {};
    return mvcc::makeError(mvcc::ApiError::proposalDropped);
}

Reconfiguration::Done Reconfiguration::takeWaiting(std::uint64_t changeId) {
    if (changeId == 0) return nullptr;
    const auto it =
        std::find_if(m_changes.begin(), m_changes.end(), [&](const Change& each) { return each.id == changeId; });
    if (it == m_changes.end()) return nullptr;
    Done done = std::move(it->done);
    m_changes.erase(it);
    return done;
}

void Reconfiguration::step(base::Nanoseconds now) {
    for (auto it = m_changes.begin(); it != m_changes.end();) {
        if (it->deadlineNs > now) {
            ++it;
            continue;
        }
        const Done done = std::move(it->done);
        it = m_changes.erase(it);
        done(mvcc::makeError(mvcc::ApiError::timeout));
    }
    for (auto it = m_removals.begin(); it != m_removals.end();) {
        // A new leader refuses changes until it has applied what its log held when it was elected; then it has applied
        // an entry of its own term.
        const bool handedOver =
            m_host.leader() != 0 && m_host.leader() != it->change.nodeId && m_host.applied().term == m_host.term();
        if (!handedOver && now < it->handOverByNs) {
            ++it;
            continue;
        }
        Removal removal = std::move(*it);
        it = m_removals.erase(it);
        propose(std::move(removal.change), {}, std::move(removal.done));
    }
}

base::Nanoseconds Reconfiguration::nextDueNs() const {
    base::Nanoseconds next = kNever;
    for (const Removal& each : m_removals) next = std::min(next, each.handOverByNs);
    for (const Change& each : m_changes) next = std::min(next, each.deadlineNs);
    return next;
}

void Reconfiguration::failAll(const base::Error& error) {
    for (Change& each : std::exchange(m_changes, {})) each.done(error);
    for (Removal& each : std::exchange(m_removals, {})) each.done(error);
}

}  // namespace raftarium::node
