// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has the part of Inference that interprets WAL records.
#include "cluster/control/evidence/core/inference.h"

#include <algorithm>

namespace raftarium::evidence {

using telemetry::Source;

void Inference::onWalRecord(WalInput record) {
    constexpr std::size_t kWriteEntriesMax = 1024, kWriteBytesMax = 8 << 20;
    if (!m_walLoaded) {
        m_output.setMuted(true);
        m_log.setKnown();
    }
    auto* entry = std::get_if<raft::Entry>(&record.content);
    auto* snapshot = std::get_if<WalSnapshot>(&record.content);
    const bool isFull = m_write.size() >= kWriteEntriesMax || m_writeBytes >= kWriteBytesMax;
    if (!m_write.empty() && (snapshot || isFull || (entry && entry->index != m_write.back().index + 1)))
        endWrite(std::nullopt);
    m_sync.addRecord(record);
    if (entry && entry->index > 0) {
        m_writeBytes += entry->data.size();
        m_write.push_back(std::move(*entry));
    } else if (snapshot && snapshot->mark.index > 0) {
        onSnapshotRecord(std::move(*snapshot));
    } else if (const auto* state = std::get_if<raft::HardState>(&record.content)) {
        endWrite(*state);
    } else if (const auto* metadata = std::get_if<storage::WalMetadata>(&record.content)) {
        m_clusterId = metadata->clusterId;
    }
}

void Inference::onWalEnd() {
    if (!m_log.known()) return;
    endWrite(std::nullopt);
    if (std::exchange(m_walLoaded, true)) return;
    // A node starts from its newest snapshot.
    m_log.compact(m_snapshotIndex + 1, {});
    m_sync.endLoad();
    m_store.expectReplay(m_log.writtenIndex());
    m_output.setMuted(false);
}

// etcd writes the entries before the HardState, although the node changed its term and voted before it appended them.
void Inference::endWrite(const std::optional<raft::HardState>& state) {
    if (state) {
        m_storedCommit = state->commit;
        if (m_walLoaded)
            m_votes.onHardState(*state);
        else
            m_role.restore(*state);
        // The only voter wins with its own vote, and may have nobody to send a message to.
        if (m_members.isSoleVoter() && m_role.role() == telemetry::Role::candidate)
            lead(m_role.term(), state->commit, Source::disk);
    }
    installReceivedSnapshot();
    if (!m_write.empty()) addWrittenEntries(m_write);
    m_sync.endWrite(m_role.term(), m_write.size());
    m_write.clear();
    m_writeBytes = 0;
    commit(std::min(m_storedCommit, m_log.writtenIndex()), {Source::disk});
}

void Inference::addWrittenEntries(EntrySpan entries) {
    // The HardState of this write may not be readable yet.
    m_role.adoptTerm(entries.back().term, raft::kNone, Source::disk);
    if (m_role.isLeader() && m_log.conflictsWith(entries))
        m_role.stepDown(telemetry::RoleCause::unknown, {Source::disk});
    if (entries.front().index > m_log.entries().lastIndex() + 1) m_members.setUnknown();
    const Origin origin{
        Source::disk, m_role.isLeader() ? telemetry::Cause() : causeOf(m_inbox.appendWithEntry(entries.back().index))};
    noteEntries(m_log.addWritten(entries, origin), origin);
}

void Inference::onSnapshotRecord(WalSnapshot snapshot) {
    const storage::WalSnapshotMark mark = snapshot.mark;
    const raft::Term term = m_log.entries().termAt(mark.index);
    const bool isOwn = term == mark.term || (term == 0 && mark.index <= m_log.entries().lastIndex());
    if (!isOwn) {
        m_receivedSnapshot = std::move(snapshot);
        return installReceivedSnapshot();
    }
    const Origin origin{Source::disk};
    if (!m_members.known() && snapshot.file) m_members.restore(*snapshot.file);
    m_snapshotIndex = std::max(m_snapshotIndex, mark.index);
    commit(mark.index, origin);
    m_sync.endWrite(m_role.term(), 0);
    m_output.add(telemetry::SnapshotProgress{telemetry::SnapshotPhase::created, mark.index, mark.term}, origin);
    // etcd then compacts its log in memory, unless it is sending a snapshot.
    if (mark.index > kCatchUpEntries && !(m_role.isLeader() && m_progress.isSendingSnapshot()))
        m_log.compact(mark.index - kCatchUpEntries + 1, origin);
}

void Inference::installReceivedSnapshot() {
    if (!m_receivedSnapshot) return;
    const storage::WalSnapshotMark mark = m_receivedSnapshot->mark;
    // If the old log continues, the node crashed before it committed the snapshot.
    if (!m_write.empty() && m_write.front().index <= mark.index) return m_receivedSnapshot.reset();
    if (m_write.empty() && m_storedCommit < mark.index) return;
    m_role.adoptTerm(mark.term, raft::kNone, Source::disk);
    if (m_role.isLeader()) m_role.stepDown(telemetry::RoleCause::unknown, {Source::disk});
    forgetFrom(1);
    m_log.installSnapshot(mark.index, mark.term,
                          {Source::disk, causeOf(m_inbox.latestInTerm(raft::MessageType::snap, m_role.term()))});
    m_sync.installSnapshot(mark.index);
    m_store.expectReplay(mark.index);
    m_snapshotIndex = mark.index;
    m_members.setUnknown();
    if (m_receivedSnapshot->file) m_members.restore(*m_receivedSnapshot->file);
    m_receivedSnapshot.reset();
}

}  // namespace raftarium::evidence
