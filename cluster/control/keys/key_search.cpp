// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/key_search.h"

#include <algorithm>

namespace raftarium::keys {

namespace {

constexpr std::int64_t kKeysAtOnce = 20'000;
// Values are fetched whole and their sizes are not known in advance, so the batch size adapts to reach a few MiB.
constexpr std::int64_t kValuesFirst = 16, kValuesAtOnce = 128;
constexpr std::int64_t kValueBytesAtOnce = 8 << 20;

std::int64_t nextPart(const KeySearch& search, const client::RangeResult& answer) {
    if (!search.values) return kKeysAtOnce;
    std::int64_t bytes = 1;
    for (const client::KeyValue& kv : answer.kvs) bytes += static_cast<std::int64_t>(kv.key.size() + kv.value.size());
    const auto read = static_cast<std::int64_t>(answer.kvs.size());
    return std::clamp<std::int64_t>(kValueBytesAtOnce * read / bytes, 1, kValuesAtOnce);
}

}  // namespace

base::Result<KeyMatches> searchKeys(const RangeCall& range, const KeySearch& search) {
    client::RangeOptions options;
    const std::string begin = beginRange(search.prefix, options);
    options.revision = search.revision;
    options.limit = search.atOnce > 0 ? search.atOnce : search.values ? kValuesFirst : kKeysAtOnce;
    options.serializable = true;
    options.keysOnly = !search.values;
    const auto answer = range(search.from.empty() ? begin : search.from, options);
    if (!answer) return answer.error();
    KeyMatches out;
    out.next = search;
    out.revision = search.revision != 0 ? search.revision : answer->header.revision;
    out.searched = static_cast<std::int64_t>(answer->kvs.size());
    out.left = std::max<std::int64_t>(0, answer->count - out.searched);
    out.next.from = answer->more && !answer->kvs.empty() ? answer->kvs.back().key + '\0' : std::string();
    out.next.atOnce = nextPart(search, *answer);
    for (const client::KeyValue& kv : answer->kvs)
        if ((search.values ? kv.value : kv.key).find(search.needle) != std::string::npos)
            out.items.push_back({kv.key, false, 1, kv.version, kv.createRevision, kv.modRevision});
    return out;
}

}  // namespace raftarium::keys
