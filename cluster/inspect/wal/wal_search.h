// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where an entry of the Raft log stands in the files of a member, and which entry stands at a place.
#pragma once

#include "cluster/common/base/file_system.h"

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>

namespace raftarium::inspect {

struct WalPlace {
    std::uint64_t segment = 0;  // its number
    std::uint64_t offset = 0;   // of the record's length word
    friend bool operator==(const WalPlace&, const WalPlace&) = default;
};
struct WalEntry {
    std::uint64_t index = 0, term = 0;
    friend bool operator==(const WalEntry&, const WalEntry&) = default;
};

// `path`: as for findWalDirectory(). `from`: the beginning of a record at or before it, where the search starts;
// without it the segments' names tell. Of several records with this index (written again by a new leader) the one of
// its term, or the last one if the term is 0. Nullopt: it is not there, a file cannot be read, or `stop` became true.
std::optional<WalPlace> findWalEntry(base::FileSystem& fs, const std::string& path, const WalEntry& entry,
                                     const std::optional<WalPlace>& from, const std::atomic<bool>& stop);

// Nullopt: another kind of record stands there, or none.
std::optional<WalEntry> readWalEntry(base::FileSystem& fs, const std::string& path, const WalPlace& place);

}  // namespace raftarium::inspect
