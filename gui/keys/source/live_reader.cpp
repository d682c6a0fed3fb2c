// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/source/live_reader.h"

#include "cluster/client/store_reader.h"
#include "gui/keys/source/lagging_read.h"

#include <algorithm>

namespace raftarium::gui {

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

base::Result<StoredHistory> LiveReader::history(const std::string& key, std::size_t max,
                                                const client::KeyPast* known) const {
    return readHistory(key, max, known, 1);
}

base::Result<StoredHistory> LiveReader::recentHistory(const std::string& key, std::size_t max,
                                                      const client::KeyPast* known, std::int64_t storeRevision) const {
    return readHistory(key, max, known, std::max<std::int64_t>(1, storeRevision - kScannedRevisionsMax));
}

base::Result<StoredHistory> LiveReader::readHistory(const std::string& key, std::size_t max,
                                                    const client::KeyPast* known, std::int64_t scanFrom) const {
    if (!m_adminSocket.empty()) {
        const auto reader = client::StoreReader::create("unix:" + m_adminSocket);
        if (const auto rows = reader->keyRows(key, static_cast<std::uint32_t>(max)))
            return StoredHistory{client::pastOfRows(m_client, key, *rows, max, known), rows->keepVersions};
    }
    auto past = client::readKeyPast(m_client, key, max, false, known, scanFrom);
    if (!past) return past.error();
    // A watch starts at the compaction boundary, so it misses the older version that the compaction kept.
    const std::int64_t boundary = past->compactRevision;
    if (past->whole && boundary > 0 && (past->changes.empty() || past->changes.back().modRevision > boundary)) {
        client::RangeOptions options;
        options.revision = boundary;
        options.serializable = true;  // not keys-only, which has no lease on etcd 3.7
        const auto kept = range(key, options);
        past->whole = kept.ok();
        if (kept && !kept->kvs.empty()) past->changes.emplace_back(kept->kvs.front()).value.clear();
    }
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

base::Result<KeyChanges> LiveReader::changes(std::int64_t from, std::size_t max) const {
    return readChanges(m_client, m_keyPrefix, from, max);
}

std::int64_t LiveReader::compactRevision() const { return readCompactRevision(m_client, m_keyPrefix); }

std::optional<std::int64_t> LiveReader::leaseTtlSeconds(std::int64_t lease) const {
    const auto info = m_client.leaseTimeToLive(lease, false);
    return info && info->grantedTtl > 0 ? std::optional(info->grantedTtl) : std::nullopt;
}

}  // namespace raftarium::gui
