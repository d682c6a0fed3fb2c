// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function explains why a file that was given as a database or snapshot is neither.
#pragma once

#include "cluster/base/result.h"

#include <optional>
#include <string>

namespace raftarium::inspect {

// Call it for a file that is not an LMDB file. Returns nullopt if the file looks like a bbolt file, damaged or not.
std::optional<base::Error> explainUnknownFormat(const std::string& path);

// Returns the error for k3s's SQLite file, if the folder has one where k3s puts it.
std::optional<base::Error> explainSqliteStore(const std::string& folder);

// Returns true if a file that starts with these bytes has bbolt's or LMDB's magic number.
inline constexpr std::size_t kDatabaseHeadBytes = 68 << 10;  // includes the second meta page at any page size
bool looksLikeDatabase(std::string_view head);

}  // namespace raftarium::inspect
