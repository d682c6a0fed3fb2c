// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The parts of a write-ahead log as plain values, as wal_files.h and its neighbours read them.
#pragma once

#include "cluster/common/base/text.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::inspect {

struct WalSegmentInfo {
    std::string name;
    std::uint64_t sequence = 0;
    std::uint64_t firstIndex = 0;  // from the name: the index of its first entry
    std::uint64_t bytes = 0;       // of the file, with reserved space
    bool reserved = false;         // made ahead for the next segment, empty; it has no number yet

    friend bool operator==(const WalSegmentInfo&, const WalSegmentInfo&) = default;
};

enum class WalRecordKind : std::uint8_t { unknown = 0, metadata = 1, entry = 2, state = 3, crc = 4, snapshot = 5 };

// A part of a record's raw bytes.
struct ByteSpan {
    std::uint32_t offset = 0;
    std::uint32_t length = 0;

    std::uint32_t end() const { return offset + length; }
    friend bool operator==(const ByteSpan&, const ByteSpan&) = default;
};

struct WalRecordInfo {
    std::uint64_t sequence = 0;  // of its segment
    std::uint64_t offset = 0;    // of its length word in the segment
    std::uint64_t length = 0;    // of the record, without length word and padding
    std::uint32_t padding = 0;
    WalRecordKind kind = WalRecordKind::unknown;
    std::string kindName;  // "entry", "state", ...; for an entry "normal", "conf change" or "conf change v2"
    std::uint32_t crcStored = 0;
    std::uint32_t crcComputed = 0;
    bool crcOk = true;
    std::uint64_t term = 0;   // entry, state, snapshot
    std::uint64_t index = 0;  // entry, snapshot; of a state its commit index
    std::uint64_t vote = 0;   // state
    base::Text text;          // decoded: "put x = 5"; "term 2, vote 8e9e05c52164694d, commit 7"

    std::string raw;  // the whole frame: length word, record, padding
    // The places of its parts in `raw`. Type and crc include their tags; data is without tag and length.
    ByteSpan lengthWord, typeField, crcField, data, paddingBytes;

    std::string_view dataBytes() const { return std::string_view(raw).substr(data.offset, data.length); }
};

struct WalProblem {
    std::string segment;  // file name
    std::uint64_t sequence = 0;
    std::uint64_t offset = 0;
    base::Text text;
    bool unfinished = false;  // the torn end of the last segment: a write that is in progress or was interrupted
    bool crcDiffers = false;
    std::uint32_t crcStored = 0;
    std::uint32_t crcComputed = 0;
};

// Where to continue reading. The default is before the oldest segment.
struct WalPosition {
    std::uint64_t sequence = 0;
    std::uint64_t offset = 0;
    std::uint32_t crc = 0;  // the running value there
    bool started = false;   // crc is known

    friend bool operator==(const WalPosition&, const WalPosition&) = default;
};

}  // namespace raftarium::inspect
