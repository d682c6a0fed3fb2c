// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/inference.h"

#include "cluster/common/base/version.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>

namespace raftarium::evidence {

using telemetry::Facet;
using telemetry::Source;

Inference::Inference(telemetry::NodeId self, const telemetry::Pace& pace, std::function<void(telemetry::Event)> publish)
    : m_pace(pace),
      m_output(std::move(publish)),
      m_log(m_output),
      m_sync(m_output, m_log),
      m_members(self, m_output),
      m_role(self, m_output, m_inbox),
      m_votes({m_output, m_inbox, m_log.entries(), m_members, m_role}, pace),
      m_progress(self, m_output),
      m_store(m_output, m_log, [this](raft::Index index, const Origin& origin) { onAppliedEntry(index, origin); }) {
    m_announcedFacets = knownFacets();
}

void Inference::lead(raft::Term term, raft::Index commitIndex, Source source) {
    if (m_role.isLeader() && m_role.term() == term) return;
    const EntryLog& log = m_log.entries();
    // The node learned of this commit index as a follower, because a leader commits only entries of its own term.
    if (m_log.known() && log.termAt(commitIndex) < term) commit(commitIndex, {source});
    m_role.becomeLeader(term, {source, m_votes.finishElection(term)});
    m_progress.clear();
    if (!m_log.known()) return;
    m_progress.setMembers(m_members.ids(), log.lastTerm() == term ? log.lastIndex() : log.lastIndex() + 1);
    m_progress.setOwnLastIndex(log.lastIndex(), {source});
}

void Inference::commit(raft::Index index, const Origin& origin) {
    const EntryLog& log = m_log.entries();
    if (index <= m_log.commitIndex()) return;
    // An earlier term's index is old news to a leader, and publishing it now would look like a safety violation.
    if (m_role.isLeader() && m_log.known() && log.termAt(std::min(index, log.lastIndex())) < m_role.term()) return;
    m_log.commit(index, origin);
    if (m_members.commit(m_log.commitIndex()) && m_role.isLeader())
        m_progress.setMembers(m_members.ids(), log.lastIndex());
}

void Inference::onAppliedEntry(raft::Index index, const Origin& origin) {
    if (!m_isAtLeast36 || m_role.isLeader()) m_sync.confirmEntries(index, origin);
    commit(index, origin);
}

void Inference::noteEntries(EntrySpan added, const Origin& origin) {
    if (added.empty()) return;
    forgetFrom(added.front().index);
    wire::RequestDecoder decoder;
    for (const raft::Entry& entry : added) {
        if (entry.type != raft::EntryType::normal) {
            m_members.addChange(entry);
            continue;
        }
        const wire::DecodedRequest& request = decoder.decode(entry.data.view());
        if (request.kind != wire::DecodedRequest::Kind::store) {
            if (auto member = inspect::publishedMember(request))
                m_members.addAttributes(entry.index, std::move(*member));
        } else if (const auto* compaction = std::get_if<mvcc::CompactOp>(&request.store)) {
            m_store.addCompaction(entry.index, compaction->revision);
        }
    }
    if (m_role.isLeader()) m_progress.setOwnLastIndex(added.back().index, {origin.source});
}

void Inference::forgetFrom(raft::Index index) {
    m_sync.forgetFrom(index);
    m_members.forgetFrom(index);
    m_store.forgetFrom(index);
}

void Inference::onStatus(const StatusSample& sample) {
    const client::StatusResult& status = sample.status;
    const Origin origin{Source::polled};
    m_clusterId = status.header.clusterId;
    m_statusRefused = false;
    m_version = status.version;
    m_isAtLeast36 = base::parseMinorVersion(m_version) >= base::MinorVersion{3, 6};
    applyPolledLeader(status);
    // Status counts an entry as committed before the entry is written, so the known log may still have a conflicting
    // entry at that index. A leader's log has no conflicts, and neither has a log that has reached the applied entry's
    // term.
    if (!m_log.known() || m_log.entries().lastTerm() >= status.raftTerm)
        onAppliedEntry(status.raftAppliedIndex, origin);
    if (!m_log.known() || (m_role.isLeader() && status.leader == m_role.self())) commit(status.raftIndex, origin);
    // The first sample describes the past. A full state follows, because the applied index becomes known.
    m_output.flush();
    m_output.setMuted(!std::exchange(m_hasStatus, true));
    m_store.onStatus(sample);
    compactWithoutRecord();
    m_output.setMuted(false);
    if (status.leader != raft::kNone && !std::exchange(m_ready, true))
        m_output.add(telemetry::Lifecycle{telemetry::LifecyclePhase::ready}, origin);
}

// From 3.6 on, etcd compacts its log about every 100 applied entries, and writes nothing about it. The exact index is
// not visible, so this reports only the entries that must be gone.
void Inference::compactWithoutRecord() {
    constexpr raft::Index kInterval = 100;  // etcd's memorySnapshotCount
    if (!m_isAtLeast36 || !m_log.known() || (m_role.isLeader() && m_progress.isSendingSnapshot())) return;
    const raft::Index applied = m_log.appliedIndex() / kInterval * kInterval;
    if (applied > kCatchUpEntries + kInterval)
        m_log.compact(applied - kCatchUpEntries - kInterval + 1, {Source::polled});
}

void Inference::applyPolledLeader(const client::StatusResult& status) {
    const Origin origin{Source::polled};
    if (!m_walLoaded) m_role.adoptTerm(status.raftTerm, raft::kNone, Source::polled);
    const std::optional<raft::NodeId> leader = m_role.confirmedLeader(status);
    if (!leader || *leader == m_role.leader()) return;
    if (*leader == m_role.self()) {
        const bool mayHaveWon = !m_walLoaded || m_role.votedFor() == m_role.self();
        if (mayHaveWon && m_role.mayLead(m_role.term())) lead(m_role.term(), 0, Source::polled);
    } else if (m_role.isLeader()) {
        // A leader that fails CheckQuorum writes and sends nothing. Without a WAL, it might be in a later term instead.
        m_role.stepDown(
            m_walLoaded && *leader == raft::kNone ? telemetry::RoleCause::quorumLost : telemetry::RoleCause::unknown,
            origin);
    } else if (*leader != raft::kNone) {
        m_role.follow(m_role.term(), *leader, origin);
    }
}

void Inference::tick() {
    m_sync.tick();
    m_votes.tick();
    m_output.tick();
}

telemetry::Evidence Inference::knownFacets() const {
    auto facets = telemetry::Evidence::none().set(Facet::messages, Source::wire);
    if (m_pace.tickNs != 0) facets.set(Facet::pace, Source::reported);
    if (m_walLoaded || m_hasSent || m_ready) facets.set(Facet::role, Source::wire).set(Facet::progress, Source::wire);
    if (m_walLoaded || m_ready) facets.set(Facet::commitIndex, Source::wire);
    if (m_walLoaded)
        facets.set(Facet::vote, Source::wire).set(Facet::log, Source::disk).set(Facet::durableIndex, Source::disk);
    if (m_hasStatus) facets.set(Facet::appliedIndex, Source::polled);
    if (m_store.knowsChanges()) facets.set(Facet::store, Source::watched);
    // From 3.6 on, Status needs a login. The only voter then shows its progress in no other way.
    if (m_statusRefused && m_members.isSoleVoter())
        for (const Facet facet : {Facet::commitIndex, Facet::durableIndex}) facets.remove(facet);
    return facets;
}

bool Inference::takeStateRequest() {
    const telemetry::Evidence facets = knownFacets();
    const bool facetsChanged = std::exchange(m_announcedFacets, facets) != facets;
    return m_output.takeStateRequest() || facetsChanged;
}

telemetry::FullState Inference::state() const {
    telemetry::FullState state;
    state.evidence = knownFacets();
    state.version = m_version;
    state.clusterId = m_clusterId;
    state.pace = m_pace;
    state.configuration = m_members.configuration();
    const bool isLearner = std::ranges::count(state.configuration.learners, m_role.self()) > 0;
    state.role = isLearner ? telemetry::Role::learner : m_role.role();
    state.term = m_role.term();
    state.votedFor = m_role.votedFor();
    state.leader = m_role.leader();
    if (m_role.isLeader()) state.progress = m_progress.all();
    m_log.fill(state);
    m_sync.fill(state);
    m_store.fill(state);
    return state;
}

}  // namespace raftarium::evidence
