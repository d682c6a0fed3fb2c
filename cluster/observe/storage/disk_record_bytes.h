// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function splits the first bytes of a WAL record into fields (see cluster/server/storage/FORMATS.md). The bytes
// can end anywhere, because telemetry carries only the head of a record and redaction shortens it further.
#pragma once

#include "cluster/observe/event.h"

#include <optional>
#include <string_view>
#include <vector>

namespace raftarium::observe {

// A protobuf field. The positions count from the start of the record, and `end` can lie beyond the known bytes.
struct RecordField {
    std::uint32_t number = 0;
    std::size_t begin = 0;       // of the tag
    std::size_t valueBegin = 0;  // after the tag and any length
    std::size_t end = 0;
    std::uint64_t value = 0;  // the number, or the length of the bytes
    bool isBytes = false;
};

struct RecordBytes {
    std::optional<std::uint64_t> length;  // from the length word; without the word itself and the padding
    std::size_t padding = 0;
    std::optional<RecordField> type, crc, data;
    std::vector<RecordField> dataFields;    // of the entry, HardState, snapshot or metadata
    std::optional<RecordField> key, value;  // if the entry is a put
};

inline constexpr std::size_t kLengthWordBytes = 8;

RecordBytes decodeRecordBytes(std::string_view head);

// Whether the CRC continues that of the previous record. It is unset if some of the necessary bytes are unknown.
std::optional<bool> crcMatches(std::string_view previousHead, std::string_view head);

}  // namespace raftarium::observe
