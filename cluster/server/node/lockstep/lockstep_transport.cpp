// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/lockstep/lockstep_transport.h"

#include <algorithm>

namespace raftarium::node {

std::uint64_t incarnationOf(const clock::ClockFile& file, std::uint64_t nodeId, base::Nanoseconds startedNs) {
    // Nodes that start at one instant must not draw the same numbers.
    const std::uint64_t offset = nodeId % static_cast<std::uint64_t>(clock::kInstantNs);
    return file.seed + static_cast<std::uint64_t>(startedNs - file.originNs) + offset;
}

// --- Peers ---------------------------------------------------------------------------------------------------------

base::Nanoseconds LockstepTransport::upSince(std::uint64_t id) const {
    const clock::ClockFile::Member* const member = m_file.member(id);
    return member != nullptr ? member->upSinceNs.load() : 0;
}

bool LockstepTransport::hasExited(std::uint64_t peer) const {
    return std::ranges::none_of(m_file.nodeIds, [peer](const auto& id) { return id == peer; });
}

std::int64_t LockstepTransport::connectedSince(std::uint64_t id) const {
    if (!m_active) return m_real.connectedSince(id);
    const clock::ClockFile::Member* const peer = m_file.member(id);
    if (peer == nullptr || peer->isFrozen()) return 0;
    return std::max({peer->upSinceNs.load(), peer->resumedNs.load(), upSince(m_self)});
}

void LockstepTransport::setPeer(std::uint64_t id, const std::vector<std::string>& peerUrls) {
    if (m_active) m_memberUrls[id] = peerUrls;
    if (!m_active || !m_ports.contains(id)) m_real.setPeer(id, peerUrls);
}

void LockstepTransport::removePeer(std::uint64_t id) {
    if (!m_active) return m_real.removePeer(id);
    m_memberUrls.erase(id);
    m_removed.emplace(id, 0);
}

void LockstepTransport::followSupervisor() {
    for (const clock::ClockFile::Member& member : m_file.members) {
        const std::uint64_t id = member.id;
        if (id == 0 || id == m_self) continue;
        if (const std::uint16_t port = member.peerPort; std::exchange(m_ports[id], port) != port)
            m_real.setPeer(id, {m_urlPrefix + std::to_string(port)});
    }
    for (auto backlog = m_backlogs.begin(); backlog != m_backlogs.end();) {
        const clock::ClockFile::Member* const peer = m_file.member(backlog->first);
        const bool isSameProcess = peer != nullptr && peer->upSinceNs == backlog->second.upSinceNs;
        if (isSameProcess && peer->isFrozen()) {
            ++backlog;
            continue;
        }
        if (isSameProcess) std::ranges::move(backlog->second.messages, std::back_inserter(m_unsent));
        backlog = m_backlogs.erase(backlog);
    }
    closeRemovedPeers();
}

// The last messages of a node may still be in its streams at the instant at which it goes down.
void LockstepTransport::closeRemovedPeers() {
    const base::Nanoseconds now = m_file.instantNs;
    for (auto removed = m_removed.begin(); removed != m_removed.end();) {
        auto& [id, downSinceNs] = *removed;
        downSinceNs = upSince(id) != 0 ? 0 : downSinceNs != 0 ? downSinceNs : now;
        if (downSinceNs == 0 || downSinceNs == now) {
            ++removed;
            continue;
        }
        m_real.removePeer(id);
        m_ports.erase(id);
        removed = m_removed.erase(removed);
    }
}

// --- Messages ------------------------------------------------------------------------------------------------------

void LockstepTransport::send(std::vector<Outgoing>& messages) {
    if (!m_active) return m_real.send(messages);
    std::ranges::move(messages, std::back_inserter(m_ofThisTurn));
    messages.clear();
}

// Returns false if the message is lost.
bool LockstepTransport::queue(Outgoing&& outgoing) {
    constexpr std::size_t kMaxBacklog = 4096;  // as for a stream
    const std::uint64_t id = outgoing.message.to;
    const clock::ClockFile::Member* const peer = m_file.member(id);
    if (peer == nullptr) {
        // Another program has added a member, and has started its process.
        const std::int64_t connectedNs = m_ports.contains(id) ? 0 : m_real.connectedSince(id);
        if (connectedNs != 0 && connectedNs < m_file.instantNs)
            m_file.leaveLockstepFor(clock::Unrepeatable::membershipChange);
        return false;
    }
    if (!peer->isFrozen()) {
        m_unsent.push_back(std::move(outgoing));
        return true;
    }
    Backlog& backlog = m_backlogs[id];
    backlog.upSinceNs = peer->upSinceNs;
    if (backlog.messages.size() >= kMaxBacklog) return false;
    backlog.messages.push_back(std::move(outgoing));
    return true;
}

std::set<std::uint64_t> LockstepTransport::endTurn() {
    std::set<std::uint64_t> unreachable;
    for (Outgoing& outgoing : m_ofThisTurn)
        if (const std::uint64_t peer = outgoing.message.to; !queue(std::move(outgoing))) unreachable.insert(peer);
    m_ofThisTurn.clear();
    return unreachable;
}

bool LockstepTransport::flush() {
    std::vector<Outgoing> ready;
    for (Outgoing& outgoing : std::exchange(m_unsent, {})) {
        const std::uint64_t peer = outgoing.message.to;
        if (!hasExited(peer)) (isOpen(peer) ? ready : m_unsent).push_back(std::move(outgoing));
    }
    if (!ready.empty()) m_real.send(ready);
    bool isFlushed = m_unsent.empty();
    for (Transfer& transfer : m_transfers) isFlushed = flushTransfer(transfer) && isFlushed;
    return isFlushed;
}

void LockstepTransport::endLockstep() {
    m_active = false;
    // A node that fails leaves lockstep alone, and its backlogs end with it.
    if (!m_file.lockstep)
        for (auto& [id, backlog] : m_backlogs) m_real.send(backlog.messages);
    m_real.send(m_unsent);
    m_real.send(m_ofThisTurn);
    m_backlogs.clear();
    m_unsent.clear();
    m_ofThisTurn.clear();
    // The leader tries again if the follower turns out not to have the snapshot.
    finishTransfers(clock::kNever);
    if (m_file.lockstep) return;
    for (const auto& [id, urls] : m_memberUrls) m_real.setPeer(id, urls);
    for (const auto& [id, downSinceNs] : m_removed) m_real.removePeer(id);
}

// --- Snapshots -----------------------------------------------------------------------------------------------------

void LockstepTransport::sendSnapshot(Outgoing message, const std::string& path, std::function<void(bool)> done) {
    if (!m_active) return m_real.sendSnapshot(std::move(message), path, std::move(done));
    const std::uint64_t peer = message.message.to;
    const auto upload =
        std::make_shared<std::atomic<Upload>>(connectedSince(peer) != 0 ? Upload::waiting : Upload::failed);
    m_transfers.push_back({std::move(message), path, std::move(done), m_endOf(peer), upload});
}

// Returns true if the upload is over.
bool LockstepTransport::flushTransfer(Transfer& transfer) {
    std::atomic<Upload>& upload = *transfer.upload;
    const std::uint64_t peer = transfer.outgoing.message.to;
    if (upload == Upload::waiting && hasExited(peer)) upload = Upload::failed;
    if (upload == Upload::waiting && isOpen(peer)) {
        upload = Upload::running;
        m_real.sendSnapshot(transfer.outgoing, transfer.path, [&file = m_file, result = transfer.upload](bool sent) {
            file.announceChange();  // the snapshot is in the receiver's inbox, where the supervisor cannot see it
            *result = sent ? Upload::succeeded : Upload::failed;
        });
    }
    return upload == Upload::succeeded || upload == Upload::failed;
}

base::Nanoseconds LockstepTransport::nextTransferEndNs() const {
    base::Nanoseconds nextNs = clock::kNever;
    for (const Transfer& transfer : m_transfers) nextNs = std::min(nextNs, transfer.endNs);
    return nextNs;
}

std::size_t LockstepTransport::finishTransfers(base::Nanoseconds now) {
    const auto hasEnded = [now](const Transfer& transfer) { return transfer.endNs <= now; };
    for (const Transfer& transfer : m_transfers)
        if (hasEnded(transfer))
            transfer.done(*transfer.upload == Upload::succeeded && connectedSince(transfer.outgoing.message.to) != 0);
    return std::erase_if(m_transfers, hasEnded);
}

}  // namespace raftarium::node
