// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/txn/range_read.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/index/read_snapshot.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/mvcc/txn/comparison.h"

#include <algorithm>
#include <array>
#include <compare>
#include <optional>
#include <string>
#include <utility>

namespace raftarium::mvcc {
namespace {
class CopyingSink final : public KeyValueSink {
public:
    explicit CopyingSink(std::vector<KeyValue>& kvs) : m_kvs(kvs) {}
    void add(const KeyValueView& kv) override { m_kvs.push_back(kv.copy()); }

private:
    std::vector<KeyValue>& m_kvs;
};

bool hasFilter(const RangeOp& op) {
    return op.minModRevision != 0 || op.maxModRevision != 0 || op.minCreateRevision != 0 || op.maxCreateRevision != 0;
}

bool passes(const RangeOp& op, const KeyValueView& kv) {
    if (op.maxModRevision != 0 && kv.modRevision > op.maxModRevision) return false;
    if (op.minModRevision != 0 && kv.modRevision < op.minModRevision) return false;
    if (op.maxCreateRevision != 0 && kv.createRevision > op.maxCreateRevision) return false;
    return op.minCreateRevision == 0 || kv.createRevision >= op.minCreateRevision;
}

bool sortsBefore(SortTarget target, const KeyValueView& a, const KeyValueView& b) {
    switch (target) {
        case SortTarget::key:
            return a.key < b.key;
        case SortTarget::version:
            return a.version < b.version;
        case SortTarget::create:
            return a.createRevision < b.createRevision;
        case SortTarget::mod:
            return a.modRevision < b.modRevision;
        case SortTarget::value:
            return a.value < b.value;
        case SortTarget::unknown:
            break;
    }
    return false;
}

void sortPairs(const RangeOp& op, std::vector<KeyValueView>& pairs) {
    const bool descending = op.sortOrder == SortOrder::descend;
    if (!descending && op.sortTarget == SortTarget::key) return;  // the order of the index
    std::stable_sort(pairs.begin(), pairs.end(), [&](const KeyValueView& a, const KeyValueView& b) {
        return descending ? sortsBefore(op.sortTarget, b, a) : sortsBefore(op.sortTarget, a, b);
    });
}

// Visiting a range reads each key to compare it with the end, which is one cache miss after another. This function
// finds the end first and prefetches the histories.
std::int64_t countLiveKeys(const KeyIndex& index, const KeyRange& range, std::int64_t at) {
    constexpr std::string_view kToTheEnd("\0", 1);
    const KeyHistory* end = nullptr;
    if (!isOpenEnded(range)) {
        if (range.end <= range.key) return 0;
        index.visit({range.end, kToTheEnd}, [&](const KeyHistory& history) { return end = &history, false; });
    }
    std::array<const KeyHistory*, 16> pending{};
    std::size_t seen = 0;
    std::int64_t count = 0;
    const auto add = [&](const KeyHistory* history) { count += history != nullptr && history->at(at) != nullptr; };
    index.visit({range.key, kToTheEnd}, [&](const KeyHistory& history) {
        if (&history == end) return false;
        __builtin_prefetch(reinterpret_cast<const char*>(&history) + 16);
        __builtin_prefetch(reinterpret_cast<const char*>(&history + 1) - 1);
        add(std::exchange(pending[seen++ % pending.size()], &history));
        return true;
    });
    std::for_each(pending.begin(), pending.end(), add);
    return count;
}

std::string revisionText(Revision revision) {
    return std::to_string(revision.main) + "." + std::to_string(revision.sub);
}
}  // namespace

base::Error corruptRecord(Revision revision, std::string_view what) {
    return {base::Errc::corruption, "bucket key, revision " + revisionText(revision) + ": " + std::string(what) +
                                        "; restore the member from a snapshot or its peers"};
}

base::Result<KeyValueView> Rows::record(const Change& change) const {
    const RowKey key(change.revision(), false);
    const auto row = get(Bucket::key, key.view());
    if (!row) return corruptRecord(change.revision(), "the revision is in the index but missing from the backend");
    KeyValueView kv;
    if (!decodeKeyValue(*row, kv)) return corruptRecord(change.revision(), "cannot decode the record");
    return kv;
}

RangeRead::RangeRead(ReadSnapshot& snapshot)
    : m_core(snapshot.core()), m_rows(snapshot.rows()), m_revision(snapshot.revision()), m_snapshot(&snapshot) {}

bool RangeRead::isCompacted(const RangeOp& op, std::int64_t at) const {
    if (m_snapshot != nullptr) return at < m_snapshot->compactRevision() || m_snapshot->needsDropped(op);
    return at < m_core.compactRevision || (at > 0 && m_core.bounds.readNeedsDropped(op.range, at));
}

template <typename Visit>
void RangeRead::visitLive(const KeyRange& range, std::int64_t at, Visit&& visit) const {
    if (m_snapshot != nullptr) return m_snapshot->visit(range, at, visit);
    m_core.index.visit(range, [&](const KeyHistory& history) {
        const Change* change = history.at(at);
        return change == nullptr || visit(*change);
    });
}

base::Result<RangeResult> RangeRead::run(const RangeOp& op) const {
    std::vector<KeyValue> kvs;
    CopyingSink sink(kvs);
    auto result = run(op, sink);
    if (result) result->kvs = std::move(kvs);
    return result;
}

base::Result<RangeResult> RangeRead::run(const RangeOp& op, KeyValueSink& sink) const {
    if (op.revision > m_revision) return makeError(ApiError::futureRevision);
    const std::int64_t at = op.revision > 0 ? op.revision : m_revision;
    if (isCompacted(op, at)) return makeError(ApiError::compacted);
    const bool plain = op.sortOrder == SortOrder::none && op.sortTarget == SortTarget::key && !hasFilter(op);
    return plain || op.countOnly ? stream(op, at, sink) : sorted(op, at, sink);
}

base::Result<RangeResult> RangeRead::stream(const RangeOp& op, std::int64_t at, KeyValueSink& sink) const {
    RangeResult result;
    result.revision = m_revision;
    if (op.countOnly && m_snapshot == nullptr && !isSingleKey(op.range)) {
        result.count = countLiveKeys(m_core.index, op.range, at);
        return result;
    }
    std::optional<base::Error> error;
    visitLive(op.range, at, [&](const Change& change) {
        if (op.countOnly || (op.limit > 0 && result.count >= op.limit)) {
            ++result.count;
            result.more = !op.countOnly;
            return true;
        }
        if (sink.full()) {
            result.more = true;
            return false;
        }
        ++result.count;
        auto kv = m_rows.record(change);
        if (!kv) {
            error = kv.error();
            return false;
        }
        if (op.keysOnly) kv->value = {};
        sink.add(*kv);
        return true;
    });
    if (error) return *error;
    return result;
}

base::Result<RangeResult> RangeRead::sorted(const RangeOp& op, std::int64_t at, KeyValueSink& sink) const {
    // Without order and filter etcd stops one pair past the limit, even if it sorts by another target afterwards.
    const bool fetchAll = op.sortOrder != SortOrder::none || hasFilter(op) || op.limit <= 0;
    RangeResult result;
    result.revision = m_revision;
    std::vector<KeyValueView> pairs;
    std::optional<base::Error> error;
    visitLive(op.range, at, [&](const Change& change) {
        ++result.count;
        if (!fetchAll && result.count > op.limit + 1) return true;
        const auto kv = m_rows.record(change);
        if (!kv) {
            error = kv.error();
            return false;
        }
        if (passes(op, *kv)) pairs.push_back(*kv);
        return true;
    });
    if (error) return *error;
    sortPairs(op, pairs);
    if (op.limit > 0 && static_cast<std::int64_t>(pairs.size()) > op.limit) {
        pairs.resize(static_cast<std::size_t>(op.limit));
        result.more = true;
    }
    for (KeyValueView& kv : pairs) {
        if (op.keysOnly) kv.value = {};
        sink.add(kv);
    }
    return result;
}

base::Status RangeRead::check(const RangeOp& op) const {
    if (op.revision == 0) return {};
    if (op.revision > m_revision) return makeError(ApiError::futureRevision);
    if (isCompacted(op, op.revision)) return makeError(ApiError::compacted);
    return {};
}

base::Result<bool> RangeRead::holds(const Compare& compare) const {
    bool any = false;
    bool all = true;
    std::optional<base::Error> error;
    // The index has version and create revision of the newest state, so that the guard of a lock reads no row.
    const bool fromIndex = compare.target == CompareTarget::version || compare.target == CompareTarget::create ||
                           compare.target == CompareTarget::mod;
    if (fromIndex && m_snapshot == nullptr) {
        m_core.index.visit(compare.range, [&](const KeyHistory& history) {
            if (!history.live()) return true;
            any = true;
            KeyValueView kv;
            kv.version = history.version();
            kv.createRevision = history.createRevision();
            kv.modRevision = history.back().main;
            all = pairHolds(compare, kv);
            return all;
        });
    } else {
        visitLive(compare.range, m_revision, [&](const Change& change) {
            any = true;
            const auto record = m_rows.record(change);
            if (!record) error = record.error();
            all = record && pairHolds(compare, *record);
            return all;
        });
    }
    if (error) return *error;
    if (any) return all;
    // The key does not exist: a value cannot be compared, every number is 0.
    return holdsWithoutKeys(compare);
}

}  // namespace raftarium::mvcc
