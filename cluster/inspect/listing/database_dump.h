// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// `raftariumctl db dump`: the content of a member's database (database.h), as text or JSON. It goes out row by row, so
// that the memory taken does not grow with the database.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <string>
#include <string_view>

namespace raftarium::inspect {

struct DatabaseDumpOptions {
    bool json = false;
    bool showsSecrets = false;
};
// Takes the next part of the output; an error ends the dump.
using DumpSink = std::function<base::Status(std::string_view part)>;
// Keys by revision, leases, members, alarms, users and roles (only their names, never passwords), and the counters of
// the store.
base::Status dumpDatabase(const std::string& path, const DatabaseDumpOptions& options, const DumpSink& sink);
base::Status dumpDatabase(const std::string& path, const DatabaseDumpOptions& options, std::string& out);

}  // namespace raftarium::inspect
