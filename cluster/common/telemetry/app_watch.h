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
// This metadata gives a request of a named client a unique number. When the client repeats its request after a rewind,
// the node finds the replayed request by that number, and does not perform it twice.
inline constexpr char kRequestKeyMetadata[] = "raftarium-request";

// This bit is set in the id of a watch that the user created in the Watches tab.
inline constexpr std::int64_t kUserWatchBit = 0x80'0000;

inline bool isAppWatch(std::int64_t id) { return id >> 48 == kAppWatchMark >> 48; }
// An internal watch only keeps the app's panels up to date, so the views and the lessons ignore it.
inline bool isInternalWatch(std::int64_t id) { return isAppWatch(id) && (id & kUserWatchBit) == 0; }

}  // namespace raftarium::telemetry
