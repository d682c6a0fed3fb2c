// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/store_hash.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/txn/api_error.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::mvcc {
namespace {
// True if a compaction at `revision` keeps this row, which is at or below that revision.
bool kept(const KeyHistory* history, const DecodedRevision& row, std::int64_t revision) {
    if (history == nullptr || row.tombstone) return false;
    const Change* change = history->at(revision);
    return change != nullptr && change->revision() == row.revision;
}

bool anyLiveAt(ReadSnapshot& snapshot, std::int64_t revision) {
    bool any = false;
    snapshot.visit(kEveryKey, revision, [&any](const Change&) {
        any = true;
        return false;
    });
    return any;
}

// A row at or below the compact revision. The index decides whether the hash includes it.
struct CompactedRow {
    DecodedRevision decoded;
    std::string rowKey;
    std::string_view record;
    std::optional<std::string_view> key;  // none if the record does not decode
    bool included = true;
};

// Only the index lookups hold the gate. Empties `rows`.
void hashCompactedRows(ReadSnapshot& snapshot, std::int64_t keepAt, std::vector<CompactedRow>& rows,
                       std::uint32_t& hash) {
    if (rows.empty()) return;
    snapshot.withIndex(kEveryKey, keepAt, [&](const KeyIndex& index) {
        for (CompactedRow& row : rows) row.included = !row.key || kept(index.find(*row.key), row.decoded, keepAt);
    });
    for (const CompactedRow& row : rows)
        if (row.included) hash = base::crc32c(base::crc32c(hash, row.rowKey), row.record);
    rows.clear();
}
}  // namespace

base::Status checkHashRevision(const StoreCore& core, std::int64_t revision) {
    if (revision > 0 && revision < core.compactRevision) return makeError(ApiError::compacted);
    if (revision > core.revision) return makeError(ApiError::futureRevision);
    const std::int64_t at = revision > 0 ? revision : core.revision;
    // A member that is further ahead may have dropped rows for a version bound, and could not compute this hash.
    if (at < core.bounds.newestDropRevision()) return makeError(ApiError::compacted);
    return {};
}

HashKvResult hashKeyBucket(ReadSnapshot& snapshot, std::int64_t revision) {
    const std::int64_t at = revision > 0 ? revision : snapshot.revision();
    // As in etcd: rows that a compaction at this revision would not keep are skipped, but only if it would keep any
    // row. Rows that the last compaction has not deleted yet are always skipped: other members may have deleted them.
    const std::int64_t keepAt = anyLiveAt(snapshot, at) ? at : snapshot.compactRevision();
    HashKvResult result{0, snapshot.revision(), snapshot.compactRevision(), at};
    result.hash = base::crc32c(0, bucketName(Bucket::key));
    std::vector<CompactedRow> batch;
    snapshot.rows().scan(Bucket::key, {}, {}, [&](std::string_view key, std::string_view value) {
        const auto row = decodeRevision(key);
        if (!row) return true;
        if (row->revision.main > at) return false;
        const bool compacted = row->revision.main <= snapshot.compactRevision();
        if (!compacted || batch.size() == snapshot.core().options.scanKeysPerStep)
            hashCompactedRows(snapshot, keepAt, batch, result.hash);
        if (compacted) {
            KeyValueView kv;
            const bool decoded = decodeKeyValue(value, kv);
            batch.push_back({*row, std::string(key), value, decoded ? std::optional(kv.key) : std::nullopt});
        } else {
            result.hash = base::crc32c(base::crc32c(result.hash, key), value);
        }
        return true;
    });
    hashCompactedRows(snapshot, keepAt, batch, result.hash);
    return result;
}

std::uint32_t hashBuckets(const Rows& rows) {
    std::array<Bucket, static_cast<std::size_t>(Bucket::count_)> buckets{};
    for (std::size_t i = 0; i < buckets.size(); ++i) buckets[i] = static_cast<Bucket>(i);
    std::sort(buckets.begin(), buckets.end(), [](Bucket a, Bucket b) { return bucketName(a) < bucketName(b); });
    std::uint32_t hash = 0;
    for (const Bucket bucket : buckets) {
        bool named = false;
        const auto name = [&] {
            if (!named) hash = base::crc32c(hash, bucketName(bucket));
            named = true;
        };
        // etcd's own buckets always exist; the bucket that only we have counts only if it has rows.
        if (bucket != Bucket::keyBounds) name();
        rows.scan(bucket, {}, {}, [&](std::string_view key, std::string_view value) {
            if (bucket == Bucket::meta && (key == "consistent_index" || key == "term")) return true;
            name();
            hash = base::crc32c(base::crc32c(hash, key), value);
            return true;
        });
    }
    return hash;
}

}  // namespace raftarium::mvcc
