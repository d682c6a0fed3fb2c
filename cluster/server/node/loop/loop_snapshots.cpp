// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file takes a snapshot from the leader to the core, and installs it once it is in the WAL.
#include "cluster/server/node/loop/loop.h"
#include "cluster/server/node/telemetry/telemetry_values.h"

#include <algorithm>

namespace raftarium::node {

void Loop::receiveSnapshot(raft::Message message, const MessageId& id, const std::string& path) {
    GatedMessage gated{std::move(message), id};
    if (m_lockstep == nullptr) return stepSnapshot(gated, path);
    m_delayedSnapshots.push_back({id, path});
    std::vector<GatedMessage> through;
    m_faults.filter(std::move(gated), m_now, through, m_gateEvents);
    release(through);
}

base::Nanoseconds Loop::transferEndNs(std::uint64_t peer) const {
    base::Nanoseconds delayNs = FaultGate::kPausedDelayNs;
    for (const LinkFaults& link : m_faults.links())
        if (link.from == m_start.nodeId && link.to == peer) delayNs = std::max(delayNs, link.delayNs);
    return m_now + delayNs;
}

void Loop::stepSnapshot(GatedMessage& message, const std::string& path) {
    if (!m_snapshots.accept(message.message, path)) return;
    const raft::Index index = message.message.snapshot->metadata.index;
    stepReceived(message);
    m_snapshots.received(index);
}

void Loop::stepDelayedSnapshot(GatedMessage& message) {
    const auto delayed = std::ranges::find(m_delayedSnapshots, message.id, &DelayedSnapshot::id);
    if (delayed == m_delayedSnapshots.end()) return;  // this is a duplicate, and the first copy has taken the file
    // Unlike a small message, a snapshot is streamed, so it needs its sender until the end.
    const std::uint64_t sender = message.id.sender;
    if (m_lockstep != nullptr &&
        incarnationOf(m_lockstep->file, sender, m_lockstep->transport.upSince(sender)) != message.id.incarnation)
        return emit(telemetry::MessageDropped{valueOf(message.message, message.id), DropReason::unknown, true});
    const std::string path = std::move(delayed->path);
    m_delayedSnapshots.erase(delayed);
    stepSnapshot(message, path);
}

void Loop::discardDroppedSnapshots() {
    std::erase_if(m_delayedSnapshots, [this](const DelayedSnapshot& delayed) {
        if (m_faults.keeps(delayed.id)) return false;
        static_cast<void>(m_parts.fileSystem->remove(delayed.path));
        return true;
    });
}

void Loop::installSnapshot(const SnapshotPtr& snapshot) {
    m_figures->installingSnapshot.set(1);
    const bool installed = m_snapshots.install(snapshot);
    m_figures->installingSnapshot.set(0);
    if (!installed) return;
    const raft::SnapshotMetadata& metadata = snapshot->metadata;
    m_applied = {metadata.index, metadata.term};
    m_logWrites.installed(metadata.index);
    m_publication.logIsDurable();
    emit(telemetry::SnapshotProgress{telemetry::SnapshotPhase::installed, metadata.index, metadata.term, 0, 0, 0});
    m_commits.backendReplaced();
    m_members.announce();
    m_upkeep.soon();  // the watchers have to catch up with the new store
}

}  // namespace raftarium::node
