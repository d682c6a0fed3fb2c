// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions build the phrases that several sentences of a post-mortem report share.
#pragma once

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text.h"
#include "cluster/inspect/database/row_comparison.h"
#include "cluster/inspect/postmortem/report.h"

#include <algorithm>
#include <string>
#include <vector>

namespace raftarium::inspect {

inline base::Text entryCountText(std::uint64_t count) {
    if (count == 1) return {RAFTARIUM_TEXT("PostMortem", "1 entry"), {}};
    return {RAFTARIUM_TEXT("PostMortem", "{0} entries"), {count}};
}

inline base::Text writeCountText(std::uint64_t count) {
    if (count == 1) return {RAFTARIUM_TEXT("PostMortem", "1 write"), {}};
    return {RAFTARIUM_TEXT("PostMortem", "{0} writes"), {count}};
}

// Returns "7" or "7–9".
inline std::string indexRangeText(const IndexRange& range) {
    return std::to_string(range.first) + (range.size() > 1 ? "–" + std::to_string(range.last) : "");
}

// Returns "a, b and c", sorted and escaped for display.
inline base::TextValue nameListText(std::vector<std::string> names) {
    std::sort(names.begin(), names.end());
    std::string leading;
    for (std::size_t i = 0; i + 1 < names.size(); ++i) leading += (i > 0 ? ", " : "") + base::byteText(names[i]);
    const std::string last = names.empty() ? std::string() : base::byteText(names.back());
    if (leading.empty()) return last;
    return base::Text{RAFTARIUM_TEXT("PostMortem", "{0} and {1}"), {leading, last}};
}

inline base::Text doubtText(const std::string& member, const base::Text& doubt, const std::vector<std::string>& keys) {
    return {keys.empty() ? RAFTARIUM_TEXT("PostMortem", "Member {0}: {1}")
                         : RAFTARIUM_TEXT("PostMortem", "{0}: {1} Keys that differ: {2}"),
            {base::byteText(member), doubt, keyListText(keys)}};
}

}  // namespace raftarium::inspect
