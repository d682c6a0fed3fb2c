// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalTailBuffer remembers the newest records of the WAL, so that telemetry can report them without reading the files.
// The thread that writes the WAL adds records, and any thread may read them. Adding a record allocates no memory.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/server/storage/wal/wal_format.h"

#include <array>
#include <atomic>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace raftarium::storage {

struct WalPosition {
    std::uint64_t segment = 0;  // sequence number
    std::uint64_t offset = 0;
};

// The location and the first bytes of one frame.
struct WalRecordHead {
    static constexpr std::size_t kMaxBytes = 96;

    WalPosition position;
    std::uint64_t size = 0;  // with the length word and the padding
    std::array<char, kMaxBytes> bytes{};

    std::string_view view() const { return {bytes.data(), size < kMaxBytes ? size : kMaxBytes}; }
};

// The state of the WAL after a write.
struct WalEnd {
    std::uint64_t records = 0;  // read at startup or written since
    WalPosition position;
    raft::Index lastIndex = 0;
    std::optional<WalRecordHead> snapshot;  // the last snapshot record
};

class WalTailBuffer {
public:
    static constexpr std::size_t kCapacity = 128;

    // Adds the complete frames that were just written at `start`.
    void add(WalPosition start, std::string_view frames, raft::Index lastIndex);
    // Replaces the contents with `newest`, the last records before `end`.
    void reset(const std::vector<WalRecordHead>& newest, const WalEnd& end);

    std::uint64_t records() const { return m_records.load(std::memory_order_acquire); }
    WalEnd end() const;
    // Returns the records numbered [from, to), counting from 0, without those that were already overwritten.
    std::vector<WalRecordHead> read(std::uint64_t from, std::uint64_t to) const;

    // While enabled, the listener runs on the writing thread after each write and before its fsync. Set the listener
    // before that thread writes.
    void setListener(std::function<void()> listener) { m_listener = std::move(listener); }
    void enableListener(bool enabled) { m_listenerEnabled.store(enabled, std::memory_order_relaxed); }

private:
    mutable std::mutex m_mutex;
    std::array<WalRecordHead, kCapacity> m_ring;
    WalEnd m_end;
    std::atomic<std::uint64_t> m_records{0};  // a copy of m_end.records that needs no lock
    std::function<void()> m_listener;
    std::atomic<bool> m_listenerEnabled{false};
};

// WalTailLoader fills a WalTailBuffer from the frames that are read when the WAL is opened.
class WalTailLoader {
public:
    // Call this for each frame that has data, in order. `file` must stay open until load() returns.
    void add(const base::File& file, std::uint64_t segment, const WalFrame& frame);
    base::Status load(WalPosition end, raft::Index lastIndex, WalTailBuffer& buffer) const;

private:
    struct Location {
        const base::File* file = nullptr;
        WalPosition position;
        std::uint64_t size = 0;
    };
    void push(const Location& location);

    std::deque<Location> m_newest;
    std::optional<Location> m_snapshot;
    std::uint64_t m_records = 0;
};

}  // namespace raftarium::storage
