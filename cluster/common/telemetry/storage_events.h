// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header defines what a node reports about its reads, WAL, backend and watch queues. telemetry.proto documents
// each field.
#pragma once

#include "cluster/common/telemetry/events.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace raftarium::telemetry {

inline constexpr std::size_t kWalHeadBytes = 96;
// A redacted record keeps only its length word and its type. The CRC that follows would reveal a short value.
inline constexpr std::size_t kWalRedactedHeadBytes = 10;
inline constexpr std::size_t kMaxWalRecords = 64;
inline constexpr std::size_t kMaxRecentChanges = 256;

enum class ReadOutcome : std::uint8_t { unknown, found, absent, compacted, future };

struct KeyRead {
    base::Bytes key, rangeEnd;           // the codec cuts them to a preview
    std::int64_t requestedRevision = 0;  // 0 means the latest
    std::int64_t revision = 0;           // of the store at the time
    bool serializable = false;
    ReadOutcome outcome = ReadOutcome::unknown;
    std::int64_t main = 0, sub = 0;  // the backend row of the first key found
    base::Bytes value;
    std::uint32_t valueSize = 0;
    std::int64_t count = 0;
    friend bool operator==(const KeyRead&, const KeyRead&) = default;
};

enum class WalRecordType : std::uint8_t { unknown, metadata, entry, hardState, crc, snapshot };

struct WalRecord {
    WalRecordType type = WalRecordType::unknown;
    std::uint64_t segment = 0, offset = 0;
    std::uint32_t size = 0;
    std::uint64_t index = 0;  // in a HardState, the commit index
    std::uint64_t term = 0;
    NodeId vote = 0;
    base::Bytes head;  // up to kWalHeadBytes; shorter or empty if the bytes were redacted or not reported
    friend bool operator==(const WalRecord&, const WalRecord&) = default;
};

struct WalWritten {
    std::vector<WalRecord> records;  // the newest, up to kMaxWalRecords
    std::uint64_t omitted = 0;       // records between the previous event's and these
    std::uint64_t lastIndex = 0;
    std::uint64_t segment = 0, offset = 0;  // the end of the written data
    friend bool operator==(const WalWritten&, const WalWritten&) = default;
};

struct WalReplay {
    std::uint64_t snapshotIndex = 0, consistentIndex = 0, commitIndex = 0, lastIndex = 0;
    friend bool operator==(const WalReplay&, const WalReplay&) = default;
};

struct BackendSaved {
    std::uint64_t consistentIndex = 0;
    std::int64_t revision = 0;
    std::uint64_t size = 0, sizeInUse = 0, quota = 0;  // in bytes
    friend bool operator==(const BackendSaved&, const BackendSaved&) = default;
};

struct WatcherAdvanced {
    std::uint64_t stream = 0;
    std::int64_t watcher = 0, nextRevision = 0;
    friend bool operator==(const WatcherAdvanced&, const WatcherAdvanced&) = default;
};

struct WatchQueue {
    std::uint64_t stream = 0;
    std::uint32_t length = 0, capacity = 0;
    bool blocked = false;  // by flow control, because the client has stopped reading
    std::int64_t sentRevision = 0;
    friend bool operator==(const WatchQueue&, const WatchQueue&) = default;
};

struct Holds {
    bool backendCommit = false, watchCatchUp = false, compaction = false;
    bool any() const { return backendCommit || watchCatchUp || compaction; }
    friend bool operator==(const Holds&, const Holds&) = default;
};

// The following two are parts of FullState.
struct RecentChanges {
    std::vector<KeyChanged> changes;  // ascending, up to kMaxRecentChanges
    std::int64_t completeFrom = 0;    // every stored row of this revision or a later one is listed
    std::uint64_t keys = 0;
    std::int64_t finishedCompaction = 0;
    friend bool operator==(const RecentChanges&, const RecentChanges&) = default;
};

struct WalTail {
    WalWritten written;
    std::optional<WalRecord> snapshot;
    std::uint64_t syncedSegment = 0, syncedOffset = 0;
    std::optional<WalReplay> replay;
    friend bool operator==(const WalTail&, const WalTail&) = default;
};

}  // namespace raftarium::telemetry
