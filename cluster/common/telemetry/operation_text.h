// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions format an operation for the app, `wal dump` and the `text` fields of telemetry:
//   put x = 5 | delete a..b | range a..b | txn 2 ops | compact 7 | lease grant 60 s | lease revoke 1a2b | noop
//   add n4 http://127.0.0.1:2380 | remove 8e9e05c52164694d | publish n1 | cluster version 3.4.0 | user add alice
// Keys and values are escaped as in base/byte_text.h. Never parse the result; read the operation's fields instead.
// Lesson files name log entries by their summary, so the summaries are a stable format.
#pragma once

#include "cluster/common/telemetry/operation.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::telemetry {

inline constexpr std::size_t kSummaryBytesMax = 120;
inline constexpr std::string_view kRedactedText = "…";

// Returns one line of valid UTF-8, or an empty string if the operation was not reported.
std::string summaryOf(const Operation& operation);

// Returns "a", "a..b" or "a..".
std::string keyRangeText(const BasicOperation& operation);
// Returns "x = 5" for a put, without the padding that a schedule adds to make a value large.
std::string assignmentText(const BasicOperation& put);

// Returns "user add" and so on for a field of etcdserverpb.InternalRaftRequest, or an empty string for other fields.
std::string_view authRequestName(std::int64_t field);

}  // namespace raftarium::telemetry
