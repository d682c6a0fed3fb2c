// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of OfflineStore that read the loaded state.
#include "cluster/common/base/api_error.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/inspect/outcomes/offline_store_state.h"
#include "cluster/inspect/outcomes/rewound_view.h"
#include "cluster/server/mvcc/index/row_key.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"

#include <algorithm>
#include <filesystem>
#include <limits>

namespace raftarium::inspect {
namespace {

class KeyPageSink final : public mvcc::KeyValueSink {
public:
    explicit KeyPageSink(std::size_t limit) : m_limit(std::max<std::size_t>(limit, 1)) {}
    void add(const mvcc::KeyValueView& kv) override {
        page.versions.push_back(
            {std::string(kv.key), std::string(kv.value), kv.createRevision, kv.modRevision, kv.version, kv.lease});
        m_bytes += kv.value.size();
    }
    bool full() const override { return page.versions.size() >= m_limit || m_bytes >= kPageBytesMax; }

    KeyPage page;

private:
    static constexpr std::size_t kPageBytesMax = 16 << 20;
    std::size_t m_limit, m_bytes = 0;
};

mvcc::RangeOp rangeOpOf(const RangeQuery& query) {
    mvcc::RangeOp op;
    op.range = {query.key, query.rangeEnd};
    op.revision = query.revision;
    op.keysOnly = query.keysOnly;
    return op;
}

base::Status checkSnapshotTarget(const std::string& path, const MemberFiles& files) {
    std::error_code error;
    if (std::filesystem::exists(path, error))
        return base::sayError(
            base::Errc::exists,
            {RAFTARIUM_TEXT("Offline", "{0} already exists; specify the name of a new file"), {path}});
    const std::filesystem::path parent = std::filesystem::absolute(path, error).parent_path();
    for (const std::string& folder : {files.walDirectory, files.snapDirectory}) {
        if (!std::filesystem::equivalent(parent, folder, error)) continue;
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Offline", "{0} is among the member's own files; save the snapshot in another folder"),
             {path}});
    }
    return {};
}

}  // namespace

ChangeOrigin OfflineStore::State::originOf(raft::Index index) const {
    if (index <= info.consistentIndex) return ChangeOrigin::database;
    return index <= info.commit ? ChangeOrigin::walCommitted : ChangeOrigin::walBeyondCommit;
}

base::Result<KeyPage> OfflineStore::State::finishPage(KeyPage page) const {
    if (auto intact = databaseStatus(); !intact) return intact.error();
    for (KeyVersion& version : page.versions) {
        version.entryIndex = replayed->entryOfRevision(version.modRevision);
        version.origin = originOf(version.entryIndex);
    }
    if (page.revision <= 0) page.revision = replayed->store().revision();
    return page;
}

base::Error OfflineStore::State::explain(const base::Error& error, std::int64_t revision) const {
    const mvcc::Store& store = replayed->store();
    if (base::isApiError(error, base::ApiError::futureRevision))
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Offline", "revision {0} is a future revision; the latest revision is {1}"),
             {revision, store.revision()}});
    if (base::isApiError(error, base::ApiError::compacted) && revision < store.compactRevision())
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Offline", "revision {0} has been compacted; the oldest available revision is {1}"),
             {revision, store.compactRevision()}});
    if (const base::Status damage = databaseStatus(); !damage) return damage.error();
    return error;
}

OfflineInfo OfflineStore::info() const {
    const std::lock_guard lock(m_state->mutex);
    const mvcc::Store& store = m_state->replayed->store();
    OfflineInfo info = m_state->info;
    if (info.replayedIndex == 0) info.replayedIndex = store.consistentIndex();  // a repair sets its own
    info.commitRevision = m_state->replayed->revisionAfter(std::max(info.commit, info.consistentIndex));
    if (m_state->options.repair && info.replayedIndex <= info.commit) info.commitRevision = store.revision();
    info.revision = store.revision();
    info.compactRevision = store.compactRevision();
    info.liveKeys = store.figures().liveKeys;
    info.authEnabled = m_state->replayed->authEnabled();
    info.leases = store.leases(0).size();
    return info;
}

base::Result<KeyPage> OfflineStore::range(const RangeQuery& query) const {
    const std::lock_guard lock(m_state->mutex);
    KeyPageSink sink(query.limit);
    const auto result = m_state->replayed->store().range(rangeOpOf(query), sink);
    if (!result) return m_state->explain(result.error(), query.revision);
    sink.page.more = result->more;
    sink.page.revision = query.revision;
    return m_state->finishPage(std::move(sink.page));
}

base::Result<std::int64_t> OfflineStore::count(const RangeQuery& query) const {
    const std::lock_guard lock(m_state->mutex);
    mvcc::RangeOp op = rangeOpOf(query);
    op.countOnly = true;
    const auto result = m_state->replayed->store().range(op);
    if (!result) return m_state->explain(result.error(), query.revision);
    return result->count;
}

base::Result<KeyPage> OfflineStore::history(std::string_view key, std::int64_t beforeRevision,
                                            std::size_t limit) const {
    const std::lock_guard lock(m_state->mutex);
    KeyPageSink sink(limit);
    const auto more = m_state->replayed->store().historyBefore(
        key, beforeRevision > 0 ? beforeRevision : std::numeric_limits<std::int64_t>::max(), sink);
    if (!more) return m_state->explain(more.error(), 0);
    sink.page.more = *more;
    return m_state->finishPage(std::move(sink.page));
}

base::Result<KeyPage> OfflineStore::changes(std::int64_t fromRevision, std::size_t limit) const {
    const std::lock_guard lock(m_state->mutex);
    const mvcc::RowKey first({std::max(fromRevision, m_state->replayed->store().compactRevision()), 0}, false);
    KeyPage page;
    m_state->replayed->backend().scan(
        mvcc::Bucket::key, first.view(), {}, [&](std::string_view rowKey, std::string_view record) {
            const auto row = mvcc::decodeRevision(rowKey);
            mvcc::KeyValueView kv;
            // `snapshot restore --bump-revision` writes a row without a key.
            if (!row || !mvcc::decodeKeyValue(record, kv) || kv.key.empty()) return true;
            const std::int64_t revision = row->revision.main;
            page.more =
                page.versions.size() >= std::max<std::size_t>(limit, 1) && revision != page.versions.back().modRevision;
            if (page.more) return false;
            if (row->tombstone) kv = {kv.key, {}, 0, revision, 0, 0};
            page.versions.push_back({std::string(kv.key), {}, kv.createRevision, revision, kv.version, kv.lease});
            return true;
        });
    return m_state->finishPage(std::move(page));
}

std::optional<OfflineStore::Lease> OfflineStore::lease(std::int64_t id) const {
    const std::lock_guard lock(m_state->mutex);
    const auto view = m_state->replayed->store().lease(id, 0, false);
    return view ? std::optional(Lease{view->grantedTtlSeconds, view->checkpointedTtlSeconds}) : std::nullopt;
}

base::Status OfflineStore::visitDoubts(const RangeQuery& query,
                                       const std::function<void(const KeyDoubt&)>& visit) const {
    const std::lock_guard lock(m_state->mutex);
    return m_state->doubts.visit(m_state->replayed->store(), {query.key, query.rangeEnd}, visit);
}

std::optional<EntryOutcome> OfflineStore::outcome(std::uint64_t index) const {
    const std::lock_guard lock(m_state->mutex);
    auto outcome = m_state->replayed->outcome(index);
    if (!outcome) return outcome;
    outcome->origin = m_state->originOf(index);
    return outcome;
}

base::Status OfflineStore::writeSnapshot(const std::string& path, std::int64_t revision) const {
    if (auto allowed = checkSnapshotTarget(path, m_state->files); !allowed) return allowed;
    const std::lock_guard lock(m_state->mutex);
    base::FileSystem& fs = storage::posixFileSystem();
    const auto view =
        revision == 0 ? m_state->replayed->backend().readView() : RewoundView::of(*m_state->replayed, revision);
    if (!view) return m_state->explain(view.error(), revision);
    return os::writeAtomically(path, [&](const std::string& partial) {
        const auto written = storage::writeSnapshotDatabase(**view, fs, partial);
        return written ? m_state->databaseStatus() : m_state->explain(written.error(), 0);
    });
}

const OfflineOptions& OfflineStore::options() const { return m_state->options; }

base::Status OfflineStore::withStore(const std::function<void(ReplayedStore&)>& read) const {
    const auto lock = m_state->mutex.lockAfterReaders();
    read(*m_state->replayed);
    return m_state->databaseStatus();
}

void OfflineStore::releasePages() const {
    const std::lock_guard lock(m_state->mutex);
    if (m_state->database) m_state->database->releasePages();
    m_state->replayed->backend().releasePages();
}

}  // namespace raftarium::inspect
