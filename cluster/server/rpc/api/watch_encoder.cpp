// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/watch_encoder.h"

#include "cluster/common/base/coding.h"

namespace raftarium::rpc {
namespace {

using base::putVarint;

void appendField(std::string& out, int field, std::uint64_t value) {
    if (value == 0) return;
    out.push_back(static_cast<char>(field << 3));
    putVarint(out, value);
}

constexpr std::size_t kCopiedEventBytesMax = 2048;
constexpr std::size_t kLargeBytes = 64 << 10;

// Fields 1 and 2, then the fields of the watcher.
void appendHead(std::string& out, const HeaderValues& header, const mvcc::WatchBatch& batch) {
    appendHeader(out, header);
    appendField(out, 2, static_cast<std::uint64_t>(batch.watch));
    appendField(out, 4, batch.canceled ? 1 : 0);
    appendField(out, 5, static_cast<std::uint64_t>(batch.compactRevision));
}

}  // namespace

const WatchEncoder::Cached& WatchEncoder::encoded(const mvcc::WatchBatch& batch) {
    const auto address = reinterpret_cast<std::uintptr_t>(batch.events.back().get());
    Cached& recent = m_recent[((address >> 5) ^ batch.events.size()) % m_recent.size()];
    for (const Cached* known : {&recent, &m_large}) {
        if (known->prevKv == batch.prevKv && known->events == batch.events) return *known;
    }
    // Encoded events keep the events in memory, so that of large ones only one is kept.
    std::size_t bytes = 0;
    for (const mvcc::EventPtr& event : batch.events) bytes += event->kv.value.size() + event->kv.key.size();
    Cached& slot = bytes > kLargeBytes ? m_large : recent;
    slot.events = batch.events;
    slot.prevKv = batch.prevKv;
    slot.bytes.clear();
    slot.shared.reset();
    for (const mvcc::EventPtr& event : batch.events) appendWatchEvent(slot.bytes, *event, batch.prevKv);
    if (slot.bytes.size() > kCopiedEventBytesMax) {
        slot.shared = std::make_shared<const std::string>(std::move(slot.bytes));
        slot.bytes = {};
    }
    return slot;
}

void WatchEncoder::encodeBatch(const HeaderValues& header, const mvcc::WatchBatch& batch, std::size_t fragmentBytes,
                               std::vector<Payload>& out) {
    m_head.clear();
    appendHead(m_head, header, batch);
    if (!batch.events.empty()) {
        const Cached& events = encoded(batch);
        const std::size_t bytes = m_head.size() + (events.shared ? events.shared->size() : events.bytes.size());
        if (fragmentBytes != 0 && batch.events.size() > 1 && bytes >= fragmentBytes)
            return encodePieces(batch, fragmentBytes, out);
        if (events.shared) {
            out.emplace_back(m_head, events.shared);
            return;
        }
        m_head.append(events.bytes);
    }
    out.emplace_back(m_head);
}

void WatchEncoder::encodePieces(const mvcc::WatchBatch& batch, std::size_t pieceBytes, std::vector<Payload>& out) {
    constexpr std::size_t kMarkBytes = 2;  // field 7, which etcd counts
    std::string bytes = m_head;
    std::size_t inPiece = 0;
    for (const mvcc::EventPtr& each : batch.events) {
        m_event.clear();
        appendWatchEvent(m_event, *each, batch.prevKv);
        if (inPiece > 0 && bytes.size() + m_event.size() + kMarkBytes >= pieceBytes) {
            appendField(bytes, 7, 1);
            out.emplace_back(std::move(bytes));
            bytes = m_head;
            inPiece = 0;
        }
        bytes.append(m_event);
        ++inPiece;
    }
    out.emplace_back(std::move(bytes));
}

Payload encodeWatchControl(const HeaderValues& header, const WatchControl& control) {
    std::string out;
    appendHeader(out, header);
    appendField(out, 2, static_cast<std::uint64_t>(control.watch));
    appendField(out, 3, control.created ? 1 : 0);
    appendField(out, 4, control.canceled ? 1 : 0);
    if (!control.cancelReason.empty()) {
        out.push_back((6 << 3) | 2);
        putVarint(out, control.cancelReason.size());
        out.append(control.cancelReason);
    }
    return out;
}

}  // namespace raftarium::rpc
