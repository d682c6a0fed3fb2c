// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/store_evidence.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/index/key_index.h"

#include <algorithm>

namespace raftarium::inspect {
namespace evidence {
namespace {

// An unfinished compaction leaves some rows behind, which would look like a complete history.
void dropLeftovers(VersionTable& table, std::size_t first, std::int64_t compactRevision) {
    auto& versions = table.versions();
    std::vector<bool> seen(table.keyCount());
    for (std::size_t i = versions.size(); i-- > first;) {
        HistoryVersion& row = versions[i];
        if (row.revision > compactRevision) continue;
        row.compacted = seen[row.keyId] || (row.deleted && row.revision < compactRevision);
        seen[row.keyId] = true;
    }
    std::erase_if(versions, [](const HistoryVersion& row) { return row.compacted; });
}

}  // namespace
}  // namespace evidence

base::Result<std::int64_t> addStoreRows(VersionTable& table, const OfflineStore& store, const RowOptions& options,
                                        const ProgressCallback& progress) {
    constexpr std::size_t kRowsPerLock = 4096;
    const OfflineInfo info = store.info();
    const std::int64_t fileRevision = info.databaseRevision;
    auto& versions = table.versions();
    const std::size_t first = versions.size();
    std::int64_t compacted = 0;
    std::string next;
    std::size_t rows = 0;
    const mvcc::Store* index = nullptr;
    const auto visit = [&](std::string_view rowKey, std::string_view record) {
        if (++rows % kRowsPerLock == 0) {
            next = rowKey;
            return false;
        }
        const auto row = mvcc::decodeRevision(rowKey);
        mvcc::KeyValueView kv;
        if (!row || !mvcc::decodeKeyValue(record, kv) || kv.key.empty()) return true;
        const std::int64_t revision = row->revision.main;
        const ChangeOrigin origin = revision <= fileRevision                ? options.fileOrigin
                                    : revision <= options.committedRevision ? ChangeOrigin::walCommitted
                                                                            : ChangeOrigin::walBeyondCommit;
        const std::string_view indexed = index->indexedKey(kv.key);
        versions.push_back(
            HistoryVersion{.value = row->tombstone     ? nullptr
                                    : kv.value.empty() ? ""
                                                       : kv.value.data(),
                           .revision = revision,
                           .createRevision = kv.createRevision,
                           .version = static_cast<std::uint32_t>(kv.version),
                           .valueBytes = static_cast<std::uint32_t>(kv.value.size()),
                           .valueHash = options.withHashes && revision <= fileRevision ? base::crc32c(0, kv.value) : 0,
                           .keyId = indexed.empty() ? table.keyId(kv.key) : table.keyId(indexed, true),
                           .leaseId = table.leaseId(kv.lease),
                           .origin = origin,
                           .layer = options.layer,
                           .deleted = row->tombstone,
                           .uncertain = origin == ChangeOrigin::walBeyondCommit});
        return true;
    };
    do {
        const auto scanned = store.withStore([&](ReplayedStore& replayed) {
            index = &replayed.store();
            compacted = replayed.startCompactRevision();
            replayed.backend().scan(mvcc::Bucket::key, std::exchange(next, {}), {}, visit);
        });
        if (!scanned) return scanned.error();
        const std::uint64_t expected = info.liveKeys + static_cast<std::uint64_t>(info.revision - compacted);
        if (progress && !progress({LoadPhase::readingDatabase, std::min<std::uint64_t>(rows, expected), expected}))
            return loadCanceled();
    } while (!next.empty());
    store.releasePages();
    evidence::dropLeftovers(table, first, compacted);
    return std::max<std::int64_t>(1, compacted);
}

base::Result<std::vector<MemberLog>> readLogWithFragments(const std::string& directory,
                                                          const ProgressCallback& progress) {
    auto log = MemberLog::read(directory, 0, progress);
    if (!log) return log.error();
    auto logs = log->readFragments(progress);
    if (!logs) return logs;
    logs->push_back(std::move(*log));
    std::ranges::reverse(*logs);
    return logs;
}

std::vector<const MemberLog*> pointersTo(const std::vector<MemberLog>& logs) {
    std::vector<const MemberLog*> pointers(logs.size());
    std::ranges::transform(logs, pointers.begin(), [](const MemberLog& log) { return &log; });
    return pointers;
}

DatabaseLog::DatabaseLog(VersionTable& table, const OfflineStore& store, const std::vector<const MemberLog*>& logs,
                         const OfflineStore* backup, bool keepsValues) {
    const OfflineInfo info = store.info();
    LogEvidence evidence;
    (void)store.withStore([&](ReplayedStore& replayed) {
        last = replayed.startIndex();
        revision = replayed.startRevision();
        compactRevision = replayed.startCompactRevision();
        hasAllRows = !info.incomplete && !replayed.backend().get(mvcc::Bucket::keyBounds, "dropped");
        evidence.later = LogEvidence::withoutKeys(replayed.backend().database());
    });
    chain = LogChain::through(info.replayedIndex, logs);
    first = chain.spans.empty() ? info.replayedIndex + 1 : chain.firstLeadingTo(last);
    evidence.startsEmpty = hasAllRows && first <= 2 && LogChain::after(0, 0, logs).lastIndex >= info.replayedIndex;
    if (backup != nullptr && !evidence.startsEmpty)
        (void)backup->withStore([&](ReplayedStore& older) {
            const raft::Index index = older.store().consistentIndex();
            if (index >= first) return;
            evidence.earlier = LogEvidence::withoutKeys(older.backend().readView().get());
            // Each of the missing entries created at most one revision. A backup's index may be that of an older
            // cluster.
            if (older.startIndex() == 0 && index > 0)
                evidence.maxStartRevision = older.store().revision() + static_cast<std::int64_t>(first - 1 - index);
        });
    table.setLastIndex(std::max(chain.lastIndex, info.replayedIndex));
    model.emplace(table, std::move(evidence), keepsValues);
}

base::Status DatabaseLog::read(const ProgressCallback& progress, const LogModel::RequestVisitor& visit) {
    return model->read(chain, first, last, progress, visit);
}

base::Result<bool> DatabaseLog::infer(const ProgressCallback& progress) {
    if (hasAllRows) return model->infer(progress, revision, compactRevision);
    const auto inferred = model->infer(progress);
    return inferred ? base::Result<bool>(false) : inferred;
}

}  // namespace raftarium::inspect
