// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/given/given_logs.h"

#include <string_view>

namespace raftarium::control {

// With more, a log might not fit in one append message, which findImpossibility() does not allow for.
inline constexpr std::size_t kMaxGivenLogsBytes = 256 << 10;

// ParsedLogs is the meaning of a text in the log notation, which resources/guide/en/your-slide.md describes.
struct ParsedLogs {
    GivenLogs logs;                     // it has at least one node
    std::vector<base::Text> notes{};    // these say how the ambiguous parts were read
    std::vector<std::string> labels{};  // of each node, as typed; they may be empty
};

base::Result<ParsedLogs> parseGivenLogs(std::string_view text);
// This also rejects an impossible state.
base::Result<ParsedLogs> parsePossibleLogs(std::string_view text);
// Returns an unambiguous text. Clusters store it, and puzzles are identified by it, so its form must not change.
std::string formatGivenLogs(const GivenLogs& logs);

}  // namespace raftarium::control
