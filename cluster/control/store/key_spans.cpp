// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/key_spans.h"

#include "cluster/control/client/etcd_client.h"

#include <algorithm>

namespace raftarium::control {

namespace {

const std::string kZero(1, '\0');  // the first key that there can be; as an end in the API: all keys from the begin on

}  // namespace

// The longest word that holds a key decides; of a key and a prefix that are the same, the key.
bool selects(const std::vector<KeySet>& sets, std::string_view key) {
    const KeySet* decides = nullptr;
    for (const KeySet& set : sets) {
        if (!set.holds(key)) continue;
        const auto rank = [](const KeySet& one) { return std::pair(one.key.size(), !one.prefix); };
        if (decides == nullptr || rank(set) >= rank(*decides)) decides = &set;
    }
    return decides != nullptr && !decides->except;
}

std::string commonPrefix(const std::vector<KeySet>& sets) {
    std::string prefix = sets.empty() ? std::string() : sets.front().key;
    for (const KeySet& set : sets) prefix.erase(std::ranges::mismatch(prefix, set.key).in1, prefix.end());
    return prefix;
}

// Between two neighbouring ends of the words all keys are held by the same ones.
std::vector<client::KeySpan> spansOf(const std::vector<KeySet>& sets) {
    std::vector<std::string> edges;
    for (const KeySet& set : sets) {
        if (set.key.empty() && !set.prefix) continue;  // no key is empty
        edges.push_back(set.key.empty() ? kZero : set.key);
        std::string end = set.prefix ? client::prefixEnd(set.key) : set.key + '\0';
        if (end != kZero) edges.push_back(std::move(end));
    }
    std::sort(edges.begin(), edges.end());
    edges.erase(std::unique(edges.begin(), edges.end()), edges.end());

    std::vector<client::KeySpan> out;
    bool open = false;  // the last one goes on up to here
    for (const std::string& edge : edges) {
        const bool meant = selects(sets, edge);
        if (open && !meant) out.back().rangeEnd = edge;
        if (!open && meant) out.push_back({edge, kZero});
        open = meant;
    }
    for (client::KeySpan& span : out)
        if (span.rangeEnd == span.key + '\0') span.rangeEnd.clear();
    return out;
}

}  // namespace raftarium::control
