// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/live_reader.h"

#include "cluster/control/client/changes.h"
#include "cluster/control/client/store_reader.h"
#include "cluster/control/keys/lagging_read.h"

#include <algorithm>

namespace raftarium::keys {

base::Result<client::RangeResult> LiveReader::range(const std::string& key, const client::RangeOptions& options) const {
    if (m_adminSocket.empty() && (options.minModRevision != 0 || options.maxModRevision != 0)) {
        client::RangeOptions counting = options;
        counting.minModRevision = counting.maxModRevision = 0;
        counting.countOnly = true;
        const auto counted = range(key, counting);
        if (!counted) return counted.error();
        if (counted->count > kFilteredKeysMax)
            return base::Error{base::Errc::aborted, "the range has too many keys to filter by revision"};
    }
    return readAfterCatchUp([this](const auto& name, const auto& how) { return m_client.range(name, how); }, key,
                            options);
}

base::Result<StoredHistory> LiveReader::history(const std::string& key, std::size_t max, const client::KeyPast* known,
                                                std::int64_t scanFrom, std::int64_t upTo) const {
    if (!m_adminSocket.empty() && upTo == 0) {
        const auto reader = client::StoreReader::create("unix:" + m_adminSocket);
        if (const auto rows = reader->keyRows(key, static_cast<std::uint32_t>(max)))
            return StoredHistory{client::pastOfRows(m_client, key, *rows, max, known), rows->keepVersions};
    }
    auto past = client::readKeyPast(m_client, key, max, false, known, scanFrom, upTo);
    if (!past) return past.error();
    return StoredHistory{std::move(*past)};
}

base::Result<StoredValue> LiveReader::value(const std::string& key, std::int64_t revision,
                                            std::int64_t compactRevision) const {
    client::RangeOptions options;
    options.revision = std::max(revision, compactRevision);
    options.serializable = true;
    auto found = range(key, options);
    if (!found) return found.error();
    StoredValue stored;
    if (!found->kvs.empty()) stored.bytes = std::move(found->kvs.front().value);
    stored.size = stored.bytes.size();
    return stored;
}

base::Result<KeyChanges> LiveReader::changesUpTo(std::int64_t revision) const {
    client::RangeOptions options;
    options.countOnly = options.serializable = true;
    if (revision == 0) {
        const auto now = range(m_keyPrefix + '\0', options);  // a single key costs the server nothing
        if (!now) return now.error();
        revision = now->header.revision;
    }
    const std::string begin = beginRange(m_keyPrefix, options);
    const std::int64_t from = std::max<std::int64_t>(1, revision - client::kSearchWindowRevisions + 1);
    auto found = client::readChanges(m_client, {begin, options.rangeEnd, from, revision});
    if (!found) return found.error();
    return KeyChanges{{std::move_iterator(found->changes.begin()), std::move_iterator(found->changes.end())},
                      from,
                      revision,
                      from > 2 && found->compactRevision == 0,
                      found->confirmed};
}

std::int64_t LiveReader::compactRevision() const {
    const auto revision = client::readCompactRevision(m_client, m_keyPrefix + '\0');
    return revision ? *revision : 0;
}

LeaseTime LiveReader::leaseTime(std::int64_t lease) const {
    const auto info = m_client.leaseTimeToLive(lease, false);
    if (!info) return {};
    if (info->grantedTtl <= 0) return {LeaseTime::Kind::revoked};
    // The TTL is negative between the deadline and the revocation.
    return {LeaseTime::Kind::remaining, std::max<std::int64_t>(0, info->ttl)};
}

}  // namespace raftarium::keys
