// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These definitions decode the lists in which rows with long keys are stored (see lmdb_rows.h).
#pragma once

#include "cluster/common/base/coding.h"

#include <cstddef>
#include <string_view>

namespace raftarium::storage {

inline constexpr std::size_t kLmdbKeyBytesMax = 511;

// Removes the first row from the list. Returns false if the list does not start with a complete row.
inline bool takeLongKeyRow(std::string_view& rows, std::string_view& key, std::string_view& value) {
    if (rows.size() < 8) return false;
    const std::size_t keyBytes = base::readFixed32Le(rows.data());
    const std::size_t valueBytes = base::readFixed32Le(rows.data() + 4);
    if (rows.size() - 8 < keyBytes || rows.size() - 8 - keyBytes < valueBytes) return false;
    key = rows.substr(8, keyBytes);
    value = rows.substr(8 + keyBytes, valueBytes);
    rows.remove_prefix(8 + keyBytes + valueBytes);
    return true;
}

}  // namespace raftarium::storage
