// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the tree of keys reads: one level below a prefix, a page at a time. Keys are divided at each '/'. A branch is
// not read: its keys are counted, and the reading goes on behind it. So a level costs as much as it has rows, whatever
// stands below. No Qt, no threads: the range call is given.
#pragma once

#include "cluster/base/result.h"
#include "cluster/client/etcd_types.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::gui {

// EtcdClient::range(), or the same over what a recording knows.
using RangeCall =
    std::function<base::Result<client::RangeResult>(const std::string& key, const client::RangeOptions& options)>;

inline constexpr char kKeySeparator = '/';

struct KeyItem {
    std::string key;                                                 // of a branch with its separator at the end
    bool branch = false;                                             // else one key
    std::int64_t keys = 1;                                           // below a branch
    std::int64_t version = 0, created = 0, modified = 0, lease = 0;  // of a key; version 0: deleted at `modified`
    bool isDeleted() const { return !branch && version == 0; }
    friend bool operator==(const KeyItem&, const KeyItem&) = default;
};

struct KeyQuestion {
    std::string prefix;         // whose level is read; empty: the first level of all keys
    std::string from;           // where the page before ended (KeyPage::next); empty: the first page
    std::int64_t revision = 0;  // 0: the newest
    std::size_t itemsMax = 400;
    bool flat = false;  // keys only, whatever separators they have
};

struct KeyPage {
    std::vector<KeyItem> items;
    std::string next;           // where the next page begins; empty: this was the last
    std::int64_t revision = 0;  // of the store that was read
    std::int64_t keys = 0;      // from the beginning of this page on, all levels
};

base::Result<KeyPage> readKeyPage(const RangeCall& range, const KeyQuestion& question);

// The range of all keys that begin with `prefix`: where it begins, and its end in `options`.
std::string beginRange(const std::string& prefix, client::RangeOptions& options);

// What a row shows besides, read when it comes into view.
struct KeyDetail {
    std::string key;
    bool branch = false;
    std::string beginning;      // of its value
    std::size_t valueSize = 0;  // in bytes
    std::int64_t modified = 0;  // of the pair that was read; 0: there is none
    bool changedLater = false;  // if asked for a revision: it, or a key below it, is another now
};
inline constexpr std::size_t kBeginningMax = 160;  // bytes
// Returns what a row shows instead of the beginning of a Kubernetes object, which might be a Secret. For any other
// value, it returns nullopt.
std::optional<std::string> objectLabel(std::string_view value);
std::vector<KeyDetail> readKeyDetails(const RangeCall& range, const std::vector<KeyItem>& items, std::int64_t revision);

// How many keys have changed since a revision, deletions included; -1 if there are too many keys to find out.
std::int64_t countChangedSince(const RangeCall& range, const std::string& prefix, std::int64_t revision);

}  // namespace raftarium::gui
