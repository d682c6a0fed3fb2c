// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Watches that Raftarium makes only to read the store. A client may choose the ids of its watches, and members report
// them: by a mark in the id these are known among those of all clients.
#pragma once

#include <cstdint>

namespace raftarium::telemetry {

inline constexpr std::int64_t kAppWatchMark = std::int64_t{0x5261} << 48;  // the highest two bytes

// A request with this gRPC metadata key is likewise made only to fill the app's panels. Nodes do not report its read.
inline constexpr char kBackgroundMetadata[] = "raftarium-background";

inline bool isAppWatch(std::int64_t id) { return id >> 48 == kAppWatchMark >> 48; }

}  // namespace raftarium::telemetry
