// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read keys, values and member names from a WAL entry without copying it. They accept any bytes.
#pragma once

#include "cluster/server/raft/types.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::inspect {

// Return the last field with this number in a protobuf message, or the default value if there is none.
std::string_view protoBytes(std::string_view message, std::uint32_t number);
std::uint64_t protoInteger(std::string_view message, std::uint32_t number);

struct EntryPayload {
    raft::EntryType type = raft::EntryType::normal;
    std::string_view data;
};
EntryPayload entryPayload(std::string_view entry);  // `entry` is the data of an entry record

struct KeyAccess {
    std::string_view key, rangeEnd, value;
};
// Returns every key that the request reads, compares or writes, including those in nested transactions.
std::vector<KeyAccess> keyAccesses(const EntryPayload& payload);

struct RequestKeys {
    std::string onlyKey{};                // set if the request names one key, and no range
    std::vector<std::string> compared{};  // a transaction's Compare messages, each once
};
RequestKeys requestKeys(const EntryPayload& payload);

using MemberNames = std::map<std::uint64_t, std::string>;
// Adds a member's name if the entry has one. This is fast enough to call for every entry of a WAL.
void collectMemberName(std::string_view entry, MemberNames& names);

}  // namespace raftarium::inspect
