// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/version_window.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/changes.h"

#include <algorithm>

namespace raftarium::keys {
namespace version_window {

// A keys-only read has no lease on etcd 3.7.
base::Result<client::RangeResult> readAt(const KeyReader& reader, const std::string& key, std::int64_t revision,
                                         bool needsLease = false) {
    client::RangeOptions options;
    options.revision = revision;
    options.serializable = true;
    options.keysOnly = !needsLease;
    return reader.range(key, options);
}

client::KeyValue versionIn(base::Result<client::RangeResult> found) {
    client::KeyValue version = found && !found->kvs.empty() ? std::move(found->kvs.front()) : client::KeyValue();
    std::string().swap(version.value);
    return version;
}

// Returns -1 unless both belong to one generation of the key.
std::int64_t versionsBetween(const client::KeyValue& older, const client::KeyValue& newer) {
    return older.version > 0 && newer.version > 0 && older.createRevision == newer.createRevision
               ? newer.version - older.version
               : -1;
}

bool isSameHistory(const client::KeyPast& a, const client::KeyPast& b) {
    const auto revision = &client::KeyValue::modRevision;
    return a.whole == b.whole && a.confirmed == b.confirmed && a.searchedFrom == b.searchedFrom &&
           a.compactRevision >= b.compactRevision && std::ranges::equal(a.changes, b.changes, {}, revision, revision);
}

// A remote cluster does not report its compactions.
bool wasCompacted(const KeyReader& reader, const std::string& key, const client::KeyPast& known) {
    if (known.searchedTo == 0 || known.changes.empty()) return false;
    const auto kept = readAt(reader, key, std::max(known.changes.back().modRevision, known.compactRevision));
    return !kept && isApiError(kept.error(), base::ApiError::compacted);
}

base::Status readLatest(const KeyReader& reader, const WindowQuery& query, VersionWindow& window) {
    const client::KeyPast* known = query.known ? &*query.known : nullptr;
    // A key that is still missing may have been written and deleted in the meantime.
    if (known != nullptr &&
        (window.latest.version == 0
             ? known->searchedTo >= window.storeRevision
             : !known->changes.empty() && known->changes.front().modRevision == window.latest.modRevision))
        return {};
    auto history = reader.history(query.key, query.maxLatest, known, query.scanFrom);
    if (!history) return history.error();
    if (known == nullptr || !isSameHistory(*known, history->past)) window.history = std::move(*history);
    return {};
}

// etcd can only read a key's versions backward, so this bisects for a revision that is some versions later.
std::int64_t endOfWindow(const KeyReader& reader, const WindowQuery& query, const client::KeyValue& wanted,
                         std::int64_t storeRevision) {
    const auto maxNewer = static_cast<std::int64_t>(query.maxAround / 2);
    std::int64_t low = query.revision, high = wanted.version > 0 ? storeRevision + 1 : low;
    for (std::int64_t probe = std::min(low + maxNewer, storeRevision); low + 1 < high; probe = low + (high - low) / 2) {
        const std::int64_t newer = versionsBetween(wanted, versionIn(readAt(reader, query.key, probe)));
        (newer >= 0 && newer <= maxNewer ? low : high) = probe;
        if (low == probe && newer > maxNewer / 2) break;
    }
    return low;
}

}  // namespace version_window

bool covers(const client::KeyPast& past, std::int64_t revision) {
    if (past.upTo != 0 && (revision == 0 || revision > past.upTo)) return false;
    return revision == 0 || past.whole || (!past.changes.empty() && past.changes.back().modRevision <= revision);
}

base::Result<VersionWindow> readVersionWindow(const KeyReader& reader, WindowQuery query) {
    using namespace version_window;
    const auto now = readAt(reader, query.key, 0, query.revision != 0);
    if (!now) return now.error();
    VersionWindow window{.latest = versionIn(now), .storeRevision = now->header.revision};
    if (query.scanFrom == 0)
        query.scanFrom = std::max<std::int64_t>(1, window.storeRevision - client::kSearchWindowRevisions + 1);
    if (query.known && wasCompacted(reader, query.key, *query.known)) query.known.reset();
    if (query.known && query.known->upTo != 0) {
        if (covers(*query.known, query.revision)) return window;
        query.known.reset();
    }
    const client::KeyValue wanted =
        query.revision != 0 ? versionIn(readAt(reader, query.key, query.revision)) : client::KeyValue();
    const bool isFarBack = std::cmp_greater_equal(versionsBetween(wanted, window.latest), query.maxLatest);
    if (!isFarBack) {
        if (auto read = readLatest(reader, query, window); !read) return read.error();
        if (covers(window.history ? window.history->past : *query.known, query.revision)) return window;
    }
    auto around = reader.history(query.key, query.maxAround, nullptr, query.scanFrom,
                                 endOfWindow(reader, query, wanted, window.storeRevision));
    if (!around) return around.error();
    if (isFarBack || !around->past.changes.empty()) {
        window.history = std::move(*around);
    } else if (around->past.compactRevision != 0) {
        if (!window.history) window.history = StoredHistory{*query.known, around->keepVersions, around->doubt};
        window.history->past.compactRevision = around->past.compactRevision;
    }
    return window;
}

client::KeyPast readVersionPair(const KeyReader& reader, const std::string& key, std::int64_t revision) {
    client::KeyPast past{.changes = {}, .whole = false, .upTo = revision};
    while (past.changes.size() < 2) {
        const client::KeyValue version = version_window::versionIn(version_window::readAt(reader, key, revision, true));
        if (version.version > 0) past.changes.push_back(version);
        if (version.version <= 1) break;
        revision = version.modRevision - 1;
    }
    return past;
}

}  // namespace raftarium::keys
