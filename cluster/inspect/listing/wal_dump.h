// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// `raftariumctl wal dump`: a log as text, in the form of etcd-dump-logs, or as JSON. A log of any length takes little
// memory, except with `summary`, because results require replaying the log in memory.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::inspect {

struct WalDumpOptions {
    bool json = false;
    bool raw = false;              // text: every record with its place and CRC, instead of the entries only
    std::uint64_t startIndex = 0;  // entries from this index on; 0 = all
    // The types of etcd-dump-logs: ConfigChange, Normal, Request, InternalRaftRequest, IRRRange, IRRPut,
    // IRRDeleteRange, IRRTxn, IRRCompaction, IRRLeaseGrant, IRRLeaseRevoke, IRRLeaseCheckpoint. Empty = all.
    std::vector<std::string> entryTypes = {};
    std::uint64_t endIndex = UINT64_MAX;  // entries before this index, as etcd-dump-logs has it
    std::string walDir = {};              // where the log is, if not in the data directory
    std::string filter = {};              // see wal_filter.h
    bool summary = false;                 // print summaries and results; in JSON, add them to each record
    std::function<void(const std::string&)> onAdvice = {};  // nothing matches, and the filter looks mistyped
    bool showsSecrets = false;                              // see secret_fields.h
};

// Takes the dump in pieces of some ten kilobytes, the first after the first line. An error of its own ends the dump.
using WalDumpSink = std::function<base::Status(std::string_view piece)>;

// `path` is a data directory, the log directory itself, or one file of a log; it may be empty where walDir is given.
// Damage is part of the dump; returns the number of damaged places, without the unfinished end of a log. Errors: no log
// in the directory, an unknown entry type, an invalid filter, a file that cannot be read.
base::Result<std::size_t> dumpWal(const std::string& path, const WalDumpOptions& options, const WalDumpSink& take);

}  // namespace raftarium::inspect
