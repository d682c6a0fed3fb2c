// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/checker.h"

#include "cluster/common/base/coding.h"
#include "cluster/observe/cluster_reset.h"

#include <algorithm>

namespace raftarium::observe {
namespace {

// A commit's majority is counted when the leader next receives a message, sends a heartbeat or commits. Older
// recordings can report the acknowledgments after the commit, but always before these events. The commit's own
// consequences, such as its apply, do not trigger the count, so that a schedule can go on to show the harm that the
// commit does.
bool triggersMajorityCheck(const Event& event) {
    if (const auto* sent = std::get_if<MessageSent>(&event.kind)) return sent->message.kind == MessageKind::heartbeat;
    return std::holds_alternative<MessageReceived>(event.kind) || std::holds_alternative<CommitAdvanced>(event.kind);
}

}  // namespace

// One overload for each kind of event that says something about a property.
struct Checker::Visitor {
    Checker& c;
    CheckedMember& member;
    const Event& event;
    const NameOf& nameOf;

    EventRef by() const { return refOf(event); }

    MaybeViolation operator()(const Shared<FullState>& boxed) const {
        const FullState& full = *boxed;
        member.evidence = full.evidence;
        member.told = true;
        member.awaitsState = false;
        member.running = true;
        member.fullSequence = event.sequence;
        member.incarnation = full.incarnation;
        member.term = full.term;
        member.leads = full.role == Role::leader;
        member.leadsBy = by();
        member.commitAsLeader.reset();
        if (member.leads && member.evidence.has(Facet::commitIndex)) member.commitAsLeader = full.commitIndex;
        member.durable = full.durableIndex;
        member.commit = full.commitIndex;
        member.commitBy = by();
        member.compared = 0;
        member.counted.reset();
        member.match.clear();
        for (const Progress& progress : full.progress) member.match[progress.peer] = progress.match;
        takeConfiguration(full.configuration);
        StoreChecks::storeBegins(member, full.revision);
        if (auto violation = c.m_logs.restored(member, event, full, nameOf)) return violation;
        if (auto violation = c.m_commits.compare(member, nameOf)) return violation;
        return member.leads ? leads() : std::nullopt;
    }

    MaybeViolation operator()(const RoleChanged& change) const {
        const bool led = member.leads && member.term == change.term;
        member.term = change.term;
        member.leads = change.role == Role::leader;
        if (!member.leads || led) return std::nullopt;
        member.leadsBy = by();
        member.commitAsLeader.reset();
        member.match.clear();
        member.counted.reset();
        return leads();
    }
    MaybeViolation operator()(const TermChanged& change) const {
        // Whoever moves to another term does not lead it yet.
        member.leads = member.leads && change.term == member.term;
        member.term = change.term;
        return std::nullopt;
    }
    MaybeViolation operator()(const VoteCast& vote) const {
        if (!member.evidence.has(Facet::log)) return std::nullopt;
        return ElectionChecks::logIsNewEnough(event, vote, nameOf);
    }
    MaybeViolation operator()(const MessageSent& sent) const {
        const Message& message = sent.message;
        // A vote counts once it leaves: it is on disk by then. Before, a crash may undo it.
        if (message.kind == MessageKind::voteRequest || message.kind == MessageKind::voteGranted) {
            const NodeId candidate = message.kind == MessageKind::voteRequest ? member.id : message.to;
            return message.preVote ? std::nullopt
                                   : c.m_elections.votes(member.id, candidate, message.term, by(), nameOf);
        }
        const bool asLeader = message.kind == MessageKind::append || message.kind == MessageKind::heartbeat ||
                              message.kind == MessageKind::snapshot || message.kind == MessageKind::timeoutNow;
        if (!asLeader || message.term == member.messageTerm || message.from != member.id) return std::nullopt;
        member.messageTerm = message.term;
        return c.m_elections.leads(member, message.term, by(), ElectionChecks::Proof::message, nameOf);
    }

    MaybeViolation operator()(const LogAppended& appended) const {
        if (member.awaitsState || appended.firstIndex == 0) return std::nullopt;
        member.told = true;
        if (member.snapshotComing != 0 && appended.firstIndex == member.snapshotComing + 1)
            member.log.clear(member.snapshotComing);
        if (auto violation = c.m_logs.appended(member, event, appended, nameOf)) return violation;
        if (auto violation = c.m_commits.compare(member, nameOf)) return violation;
        return member.leads && member.isInferred() ? c.m_commits.leads(member, member.leadsBy, nameOf) : std::nullopt;
    }
    MaybeViolation operator()(const LogTruncated& cut) const {
        return member.told ? c.m_logs.truncated(member, event, cut, nameOf) : std::nullopt;
    }
    MaybeViolation operator()(const WalSynced& sync) const {
        member.durable = std::max(member.durable, std::min(sync.index, member.log.last()));
        return std::nullopt;
    }
    MaybeViolation operator()(const CommitAdvanced& commit) const {
        if (member.leads && !member.commitAsLeader) member.commitAsLeader = commit.index;
        return member.awaitsState ? std::nullopt : c.m_commits.advanced(member, event, commit, nameOf);
    }
    MaybeViolation operator()(const Applied& applied) const {
        if (member.awaitsState) return std::nullopt;
        if (auto violation = c.m_stores.applied(member, event, applied, nameOf)) return violation;
        const bool confirmsTerm = event.source == Source::polled && member.leads && member.commitAsLeader &&
                                  applied.lastIndex > *member.commitAsLeader;
        if (!confirmsTerm) return std::nullopt;
        return c.m_elections.leads(member, member.term, by(), ElectionChecks::Proof::role, nameOf);
    }
    MaybeViolation operator()(const SnapshotProgress& snapshot) const {
        if (snapshot.phase == SnapshotPhase::receiving) member.snapshotComing = snapshot.index;
        if (snapshot.phase != SnapshotPhase::installed || member.awaitsState) return std::nullopt;
        member.snapshotComing = 0;
        // Entries behind it may have come while it was being installed.
        const TermRuns behind = member.log.first() == snapshot.index + 1 ? member.log : TermRuns();
        member.log.clear(snapshot.index - 1);
        member.log.extend(snapshot.index, snapshot.index, snapshot.term);
        for (std::size_t run = 0; run < behind.runs().size(); ++run)
            member.log.extend(behind.runs()[run].first, behind.endOf(run), behind.runs()[run].term);
        member.cut.reset();
        if (member.commit < snapshot.index) member.commitBy = by();
        member.commit = std::max(member.commit, snapshot.index);
        member.compared = snapshot.index - 1;
        StoreChecks::storeBegins(member, -1);
        return c.m_commits.compare(member, nameOf);
    }

    MaybeViolation operator()(const ProgressChanged& change) const {
        // Within a term, a match index never decreases, so a lower one is older knowledge.
        std::uint64_t& match = member.match[change.progress.peer];
        match = std::max(match, change.progress.match);
        return std::nullopt;
    }
    MaybeViolation operator()(const ConfigurationChanged& change) const {
        takeConfiguration(change.configuration);
        member.counted.reset();
        return std::nullopt;
    }
    MaybeViolation operator()(const KeyChanged& change) const {
        if (event.source == Source::reported) c.m_calls.changed(event, change);
        return c.m_stores.changed(event, change, nameOf);
    }
    MaybeViolation operator()(const ClientRequest& request) const { return c.m_calls.asked(event, request, nameOf); }
    MaybeViolation operator()(const ReadServed& read) const { return c.m_calls.read(event, read, nameOf); }

    MaybeViolation operator()(const Lost& lost) const {
        if (lost.sampled) {
            c.m_calls.lost(event.atNs);
        } else {
            c.silent(member, event.atNs, lost.count);
            takeConfiguration(Configuration());  // a membership change may be among the lost events
        }
        return std::nullopt;
    }
    MaybeViolation operator()(const StreamEnded&) const {
        c.silent(member, event.atNs, 0);
        member.awaitsState = true;
        return std::nullopt;
    }
    MaybeViolation operator()(const ProcessChanged& change) const {
        member.running = change.state == ProcessState::running || change.state == ProcessState::paused;
        if (change.state == ProcessState::unreachable) member.commitAsLeader.reset();
        if (!change.name.empty()) c.m_names[member.id] = change.name;
        return std::nullopt;
    }
    template <typename Other>
    MaybeViolation operator()(const Other&) const {
        return std::nullopt;
    }

    MaybeViolation leads() const {
        const bool isPolled = event.source == Source::polled || member.evidence.sourceOf(Facet::role) == Source::polled;
        const auto proof = isPolled ? ElectionChecks::Proof::unconfirmedPoll : ElectionChecks::Proof::role;
        if (auto violation = c.m_elections.leads(member, member.term, by(), proof, nameOf)) return violation;
        return c.m_commits.leads(member, by(), nameOf);
    }
    void takeConfiguration(const Configuration& configuration) const {
        member.voters = configuration.voters;
        member.votersOutgoing = configuration.votersOutgoing;
        for (const Member& one : configuration.members)
            if (!one.name.empty()) c.m_names[one.id] = one.name;
    }
};

void Checker::add(const Event& event) {
    m_nowNs = std::max(m_nowNs, event.atNs);
    if (isClusterReset(event)) beginAnew();
    if (m_violation || event.node == 0) return;
    if (const auto* boxed = std::get_if<Shared<FullState>>(&event.kind)) {
        const FullState& full = **boxed;
        const auto known = m_members.find(event.node);
        // Entries that were on disk are gone: somebody deleted the data, and the cluster begins anew.
        const bool wiped = known != m_members.end() && known->second.incarnation != full.incarnation &&
                           full.evidence.has(Facet::log) && full.lastIndex < known->second.durable;
        if (wiped || (m_clusterId != 0 && full.clusterId != 0 && full.clusterId != m_clusterId)) beginAnew();
        if (full.clusterId != 0) m_clusterId = full.clusterId;
        if (!full.name.empty()) m_names[event.node] = full.name;
    }
    CheckedMember& member = m_members[event.node];
    member.id = event.node;
    // Only a Raftarium node has numbered events of its own without a full state that lists its facets.
    if (member.evidence.isEmpty() && member.incarnation == 0 && event.sequence != 0 && event.source == Source::reported)
        member.evidence = Evidence();
    const bool inState = event.sequence != 0 && event.sequence <= member.fullSequence &&
                         !std::holds_alternative<Shared<FullState>>(event.kind);
    if (inState) return;
    const NameOf nameOf = [this](NodeId id) { return this->nameOf(id); };
    if (member.counted && triggersMajorityCheck(event)) m_violation = m_commits.countMajority(member, nameOf);
    if (!m_violation) m_violation = std::visit(Visitor{*this, member, event, nameOf}, event.kind);
    if (!m_violation) m_violation = m_calls.look(m_nowNs, nameOf);
}

void Checker::silent(CheckedMember& member, TimeNs at, std::uint64_t lost) {
    if (member.told || member.silentNs == 0) {
        member.silentNs = at;
        member.lost = 0;
    }
    member.lost += lost;
    member.told = member.leads = false;
    member.log.clear();
    member.cut.reset();
    member.counted.reset();
    member.commit = member.compared = 0;
    member.fullSequence = 0;
    StoreChecks::storeBegins(member, -1);
}

void Checker::beginAnew() {
    const auto names = std::move(m_names);
    const TimeNs now = m_nowNs;
    *this = {};
    m_names = names;
    m_nowNs = now;
}

std::string Checker::nameOf(NodeId id) const {
    const auto found = m_names.find(id);
    return found == m_names.end() ? base::hexId(id) : found->second;
}

}  // namespace raftarium::observe
