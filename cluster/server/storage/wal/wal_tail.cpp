// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/wal/wal_tail.h"

#include "cluster/common/base/coding.h"

#include <algorithm>

namespace raftarium::storage {

void WalTailBuffer::add(WalPosition start, std::string_view frames, raft::Index lastIndex) {
    constexpr std::size_t kWordBytes = 8, kTypeOffset = 9;
    {
        const std::lock_guard lock(m_mutex);
        for (std::size_t at = 0; at < frames.size();) {
            const std::uint64_t word = base::readFixed64Le(frames.data() + at);
            WalRecordHead& head = m_ring[m_end.records++ % kCapacity];
            head.position = {start.segment, start.offset + at};
            head.size = kWordBytes + (word & kWalLengthMask) + ((word >> 56) & 7);
            frames.copy(head.bytes.data(), head.view().size(), at);
            if (frames[at + kTypeOffset] == static_cast<char>(WalRecordType::snapshot)) m_end.snapshot = head;
            at += head.size;
        }
        m_end.position = {start.segment, start.offset + frames.size()};
        m_end.lastIndex = lastIndex;
        m_records.store(m_end.records, std::memory_order_release);
    }
    if (m_listenerEnabled.load(std::memory_order_relaxed) && m_listener) m_listener();
}

void WalTailBuffer::reset(const std::vector<WalRecordHead>& newest, const WalEnd& end) {
    const std::lock_guard lock(m_mutex);
    std::uint64_t number = end.records - newest.size();
    for (const WalRecordHead& head : newest) m_ring[number++ % kCapacity] = head;
    m_end = end;
    m_records.store(end.records, std::memory_order_release);
}

WalEnd WalTailBuffer::end() const {
    const std::lock_guard lock(m_mutex);
    return m_end;
}

std::vector<WalRecordHead> WalTailBuffer::read(std::uint64_t from, std::uint64_t to) const {
    std::vector<WalRecordHead> heads;
    heads.reserve(std::min<std::uint64_t>(to - std::min(from, to), kCapacity));
    const std::lock_guard lock(m_mutex);
    if (m_end.records > kCapacity) from = std::max(from, m_end.records - kCapacity);
    for (; from < std::min(to, m_end.records); ++from) heads.push_back(m_ring[from % kCapacity]);
    return heads;
}

void WalTailLoader::push(const Location& location) {
    if (m_newest.size() == WalTailBuffer::kCapacity) m_newest.pop_front();
    m_newest.push_back(location);
    ++m_records;
}

void WalTailLoader::add(const base::File& file, std::uint64_t segment, const WalFrame& frame) {
    // Each segment starts with a CRC record, which has no data.
    if (m_newest.empty() || m_newest.back().file != &file) push({&file, {segment, 0}, frame.offset});
    push({&file, {segment, frame.offset}, frame.end() - frame.offset});
    if (frame.type == static_cast<std::int64_t>(WalRecordType::snapshot)) m_snapshot = m_newest.back();
}

base::Status WalTailLoader::load(WalPosition end, raft::Index lastIndex, WalTailBuffer& buffer) const {
    base::Status status;
    std::string bytes;
    const auto headAt = [&](const Location& location) {
        WalRecordHead head{location.position, location.size, {}};
        if (status) status = location.file->readInto(location.position.offset, head.view().size(), bytes);
        bytes.copy(head.bytes.data(), head.view().size());
        return head;
    };
    std::vector<WalRecordHead> newest;
    newest.reserve(m_newest.size());
    for (const Location& location : m_newest) newest.push_back(headAt(location));
    WalEnd state{m_records, end, lastIndex, std::nullopt};
    if (m_snapshot) state.snapshot = headAt(*m_snapshot);
    if (status) buffer.reset(newest, state);
    return status;
}

}  // namespace raftarium::storage
