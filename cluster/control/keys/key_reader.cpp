// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/key_reader.h"

namespace raftarium::keys {

base::Result<KeyPage> KeyReader::page(const KeyPageQuery& query) const { return readKeyPage(rangeCall(), query); }

std::vector<LaterChange> KeyReader::changedSince(const std::vector<KeyItem>& items, std::int64_t revision) const {
    std::vector<LaterChange> changed;
    for (const KeyItem& item : items) changed.push_back(changeSince(rangeCall(), item, revision));
    return changed;
}

std::string KeyReader::keyChangedAt(std::int64_t revision) const {
    client::RangeOptions options;
    const std::string from = beginRange(keyPrefix(), options);
    options.revision = options.minModRevision = options.maxModRevision = revision;
    options.limit = 1;
    options.serializable = options.keysOnly = true;
    const auto found = range(from, options);
    return found && !found->kvs.empty() ? found->kvs.front().key : std::string();
}

}  // namespace raftarium::keys
