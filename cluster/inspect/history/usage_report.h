// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A UsageReport says what fills a store. The app and `raftariumctl db usage` show the same one.
#pragma once

#include "cluster/inspect/history/store_history.h"

namespace raftarium::inspect {

inline constexpr std::int64_t kDefaultQuotaBytes = std::int64_t{2} << 30;

struct UsageItem {
    std::string name;
    bool branch = false;
    Usage usage{};
};

struct UsageFinding {
    enum class Kind : std::uint8_t { largeKey, reclaimable, manyKeys };
    Kind kind = Kind::largeKey;
    base::Text title, evidence;
    std::string target;  // a key, commands or a prefix, depending on the kind
};

struct UsageReport {
    // These cover the whole store, and the last four add up to the first. Other bytes include the overhead of rows and
    // pages.
    std::uint64_t sizeBytes = 0, latestBytes = 0, oldBytes = 0, otherBytes = 0;
    std::optional<std::uint64_t> freeBytes;
    std::vector<UsageFinding> findings;  // none if the history is partial
    std::vector<base::Text> notes;

    std::string prefix;
    Usage total;
    std::string level;  // the prefix whose children are listed, which skips levels that have a single branch
    std::vector<UsageItem> largestChildren, mostWrittenChildren, largestKeys, mostWrittenKeys;
    std::uint64_t otherChildren = 0;  // that are not among the largest
    Usage otherUsage;
};

UsageReport reportUsage(const StoreHistory& history, const std::string& prefix, std::size_t limit);
// `quotaBytes` is 0 to assume the default, and negative if there is no quota.
std::string usageHeadline(std::uint64_t sizeBytes, std::int64_t quotaBytes);
std::string usageText(const UsageReport& report, const HistoryInfo& info);  // follows the headline
std::optional<std::int64_t> parseBinarySize(std::string_view text);         // "8GiB", "8 G" or "8589934592"

}  // namespace raftarium::inspect
