// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read the key tree one level and one page at a time. Keys are split at each '/'. The reader skips
// over the keys below a branch, so the cost of a level depends on its rows and not on what they contain.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::keys {

// EtcdClient::range(), or its equivalent for a recording or for files.
using RangeCall =
    std::function<base::Result<client::RangeResult>(const std::string& key, const client::RangeOptions& options)>;

inline constexpr char kKeySeparator = '/';
inline constexpr std::int64_t kUncounted = -1;  // a number of keys that the store has not counted yet

struct KeyItem {
    std::string key;                                                 // a branch ends with the separator
    bool branch = false;                                             // otherwise a single key
    std::int64_t keys = 1;                                           // below a branch; may be kUncounted
    std::int64_t version = 0, created = 0, modified = 0, lease = 0;  // of a key; version 0: deleted at `modified`
    bool isDeleted() const { return !branch && version == 0; }
    friend bool operator==(const KeyItem&, const KeyItem&) = default;
};

struct KeyPageQuery {
    std::string prefix;         // the level to read; empty for the top level
    std::string from;           // KeyPage::next of the previous page; empty for the first page
    std::int64_t revision = 0;  // 0: the newest
    std::size_t itemsMax = 400;
    // Once this time has passed, the page ends early if it has at least `itemsMin` items.
    std::chrono::milliseconds timeLimit = std::chrono::milliseconds::max();
    std::size_t itemsMin = 1;
};

struct KeyPage {
    std::vector<KeyItem> items;
    std::string next;           // where the next page begins; empty: this was the last
    std::int64_t revision = 0;  // of the store that was read
    std::int64_t keys = 0;      // on all levels, from the start of this page on; may be kUncounted
};

// If `range` reports its count as kUncounted, so does the page for the branches that it skips.
base::Result<KeyPage> readKeyPage(const RangeCall& range, const KeyPageQuery& query);

// Returns the first key of the range of all keys with this prefix, and sets its end in `options`.
std::string beginRange(const std::string& prefix, client::RangeOptions& options);

// LaterChange says whether a key, or a key below a branch, changed after a revision. It is doubtful if the files do not
// even prove the state at that revision.
enum class LaterChange : std::uint8_t { none, changed, unknown, doubtful };

// KeyDetail holds the parts of a row that are read only when it comes into view.
struct KeyDetail {
    std::string key;
    bool branch = false;
    std::string beginning;      // of its value
    std::size_t valueSize = 0;  // in bytes
    std::int64_t modified = 0;  // of the pair that was read; 0: there is none
    std::int64_t lease = 0;     // pages are read keys-only, so they have no leases on etcd 3.7
    LaterChange later = LaterChange::none;
};
inline constexpr std::size_t kBeginningMax = 160;  // bytes
// Returns what a row shows instead of the beginning of a Kubernetes object, which might be a Secret. For any other
// value, it returns nullopt.
std::optional<std::string> objectLabel(std::string_view value);
std::vector<KeyDetail> readKeyDetails(const RangeCall& range, const std::vector<KeyItem>& items, std::int64_t revision);

// `item` must have been read at `revision`. A read that fails or exceeds a limit makes the result unknown.
LaterChange changeSince(const RangeCall& range, const KeyItem& item, std::int64_t revision);
base::Result<std::int64_t> countKeys(const RangeCall& range, const std::string& prefix, std::int64_t revision);

}  // namespace raftarium::keys
