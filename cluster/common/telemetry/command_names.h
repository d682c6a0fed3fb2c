// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Telemetry names a request that needs no log entry by etcdctl's command. Observers treat these specially.
#pragma once

#include <string_view>

namespace raftarium::telemetry {

inline constexpr std::string_view kTxnCommand = "txn";
inline constexpr std::string_view kDefragCommand = "defrag";
inline constexpr std::string_view kBackupCommand = "snapshot save";
inline constexpr std::string_view kKeepAliveCommand = "lease keep-alive";

}  // namespace raftarium::telemetry
