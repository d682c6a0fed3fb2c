// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/store.h"

#include "cluster/server/mvcc/key_rows.h"
#include "cluster/server/mvcc/store_impl.h"
#include "cluster/server/mvcc/store_survey.h"
#include "cluster/server/mvcc/txn/request_check.h"

#include <utility>

namespace raftarium::mvcc {

Store::Store(Backend& backend, const StoreOptions& options) : m_impl(std::make_unique<StoreImpl>(backend, options)) {}
Store::~Store() = default;

void Store::setConsistent(std::uint64_t index, std::uint64_t term) {
    if (index > m_impl->consistentIndex) m_impl->saveConsistent(index, term);
}
std::uint64_t Store::consistentIndex() const { return m_impl->consistentIndex; }
std::uint64_t Store::consistentTerm() const { return m_impl->consistentTerm; }

bool Store::backgroundStep(base::Nanoseconds now, BackgroundHolds holds) {
    m_impl->lessor.advance(now);
    const bool moreRows = !holds.compaction && m_impl->compactor.step();
    const bool moreWatchers = stepWatchers(now, holds.catchUp);
    return moreRows || moreWatchers;
}
bool Store::stepWatchers(base::Nanoseconds now, bool holdCatchUp) { return m_impl->hub.step(now, holdCatchUp); }
bool Store::catchUpWatchers() { return m_impl->hub.catchUp(); }
bool Store::compactionPending() const { return m_impl->compactor.pending(); }

void Store::promoteLeases(base::Nanoseconds now, base::Nanoseconds extend) { m_impl->lessor.promote(now, extend); }
void Store::demoteLeases() { m_impl->lessor.demote(); }
std::vector<std::int64_t> Store::expiredLeases(base::Nanoseconds now, std::size_t limit) {
    return m_impl->lessor.expired(now, limit);
}
base::Result<std::int64_t> Store::renewLease(std::int64_t id, base::Nanoseconds now) {
    return m_impl->lessor.renew(id, now);
}
std::vector<LeaseCheckpointOp::Item> Store::dueLeaseCheckpoints(base::Nanoseconds now, std::size_t limit) {
    return m_impl->lessor.dueCheckpoints(now, limit);
}
bool Store::isLeaseCheckpointDue(base::Nanoseconds now) const { return m_impl->lessor.isCheckpointDue(now); }
std::vector<LeaseCheckpointOp::Item> Store::checkpointsToTakeBack(std::size_t limit) const {
    return m_impl->lessor.checkpointsToTakeBack(limit);
}

StreamId Store::openWatchStream(WatchSink& sink) { return m_impl->hub.openStream(sink); }
void Store::closeWatchStream(StreamId stream) { m_impl->hub.closeStream(stream); }
base::Result<WatchCreated> Store::createWatch(StreamId stream, const WatchRequest& request) {
    return m_impl->hub.create(stream, request);
}
bool Store::cancelWatch(StreamId stream, WatchId watch) { return m_impl->hub.cancel(stream, watch); }
void Store::holdWatchEvents() { m_impl->hub.hold(); }
void Store::sendWatchEvents() { m_impl->hub.release(); }
void Store::retryWatchStream(StreamId stream) { m_impl->hub.retry(stream); }
void Store::requestWatchProgress(StreamId stream) { m_impl->hub.requestProgress(stream); }

std::uint64_t Store::takeTrace(std::vector<StoreTrace>& out) {
    out.clear();
    out.swap(m_impl->core.traces);
    return std::exchange(m_impl->core.untraced, 0);
}
void Store::setTracing(bool on) {
    m_impl->core.tracing = on;
    m_impl->core.tracingKeys = true;
    m_impl->core.untraced = 0;
    if (!on) m_impl->core.traces.clear();
}
void Store::setKeyTracing(bool on) { m_impl->core.tracingKeys = on; }

std::int64_t Store::revision() const { return m_impl->core.revision; }
std::int64_t Store::compactRevision() const { return std::max<std::int64_t>(m_impl->core.compactRevision, 0); }
std::int64_t Store::finishedCompactRevision() const {
    return std::max<std::int64_t>(m_impl->compactor.finishedRevision(), 0);
}

base::Result<RangeResult> Store::range(const RangeOp& op) const {
    m_impl->core.reads.fetch_add(1, std::memory_order_relaxed);
    const auto view = m_impl->core.backend.readView();
    const Rows rows(*view);
    return RangeRead(m_impl->core, rows, m_impl->core.revision).run(op);
}
base::Result<RangeResult> Store::range(const RangeOp& op, KeyValueSink& sink) const {
    m_impl->core.reads.fetch_add(1, std::memory_order_relaxed);
    const auto view = m_impl->core.backend.readView();
    const Rows rows(*view);
    return RangeRead(m_impl->core, rows, m_impl->core.revision).run(op, sink);
}
base::Result<TxnResult> Store::readOnlyTxn(const TxnOp& op) const {
    const auto view = m_impl->core.backend.readView();
    const Rows rows(*view);
    auto result = runReadOnly(RangeRead(m_impl->core, rows, m_impl->core.revision), op);
    if (result) m_impl->core.reads.fetch_add(result->results.size(), std::memory_order_relaxed);
    return result;
}

base::Status Store::validate(const Request& request) const {
    return checkRequest(request, m_impl->core.options.maxTxnOps);
}
base::Status Store::checkQuota(const Request& request) const {
    const bool full = m_impl->alarms.raised(AlarmType::noSpace) && quotaCost(request) > 0;
    if (full || !m_impl->fitsQuota(request)) return makeError(ApiError::noSpace);
    return m_impl->admitted(request);
}

std::vector<HashKvResult> Store::compactionHashes() const {
    std::vector<HashKvResult> out;
    for (const StoredHash& stored : m_impl->compactor.hashes().all())
        out.push_back({stored.hash, m_impl->core.revision, stored.compactRevision, stored.revision});
    return out;
}

std::vector<LeaseView> Store::leases(base::Nanoseconds now) const { return m_impl->lessor.views(now); }
bool Store::hasLeases() const { return !m_impl->lessor.empty(); }
base::Result<LeaseView> Store::lease(std::int64_t id, base::Nanoseconds now, bool keys) const {
    return m_impl->lessor.view(id, now, keys);
}
std::vector<Alarm> Store::alarms() const { return m_impl->alarms.all(); }
bool Store::noSpaceRaised() const { return m_impl->alarms.raised(AlarmType::noSpace); }
std::vector<WatcherView> Store::watchers() const { return m_impl->hub.views(); }
BackendSize Store::size() const { return m_impl->core.backend.size(); }
std::int64_t Store::quotaBytes() const {
    const std::int64_t quota = m_impl->core.options.quotaBytes;
    return quota == 0 ? kDefaultQuotaBytes : std::max<std::int64_t>(quota, 0);
}
StoreFigures Store::figures() const {
    StoreFigures figures = m_impl->core.figures;
    figures.ranges += m_impl->core.reads.load(std::memory_order_relaxed);
    figures.keys = m_impl->core.index.size();
    m_impl->hub.addFigures(figures);
    return figures;
}

bool Store::survey(StoreSurvey& survey) const {
    const auto view = m_impl->core.backend.readView();
    return survey.step(m_impl->core.index, Rows(*view));
}
KeyRows Store::keyRows(std::string_view key, std::size_t rowsMax) const {
    const auto view = m_impl->core.backend.readView();
    return readKeyRows(m_impl->core, Rows(*view), key, rowsMax);
}
StoredChanges Store::newestChanges(std::size_t maxRows) const {
    const auto view = m_impl->core.backend.readView();
    return readNewestChanges(Rows(*view), m_impl->core.revision, maxRows);
}
std::optional<StoredChange> Store::firstRow(const KeyRange& range, std::int64_t revision) const {
    const auto view = m_impl->core.backend.readView();
    return readFirstRow(m_impl->core, Rows(*view), range, revision);
}

std::vector<KeyValue> Store::history(std::string_view key) const {
    std::vector<KeyValue> versions;
    const StoreCore& core = m_impl->core;
    const KeyHistory* history = core.index.find(key);
    if (history == nullptr) return versions;
    const auto view = core.backend.readView();
    const Rows rows(*view);
    const std::int64_t oldest = std::max<std::int64_t>(history->indexAt(core.compactRevision), 0);
    for (auto i = static_cast<std::uint32_t>(oldest); i < history->size(); ++i) {
        const Change& change = history->change(i);
        if (change.tombstone) {
            // The running compaction will remove this tombstone.
            if (change.main < core.compactRevision) continue;
            KeyValue& deleted = versions.emplace_back();
            deleted.key = key;
            deleted.modRevision = change.main;
        } else if (const auto kv = rows.record(change)) {
            versions.push_back(kv->copy());
        }
    }
    return versions;
}

base::Result<bool> Store::historyBefore(std::string_view key, std::int64_t beforeRevision, KeyValueSink& sink) const {
    const StoreCore& core = m_impl->core;
    const KeyHistory* history = core.index.find(key);
    if (history == nullptr) return false;
    const auto view = core.backend.readView();
    const Rows rows(*view);
    const std::int64_t oldest = std::max<std::int64_t>(history->indexAt(core.compactRevision), 0);
    for (std::int64_t i = history->indexAt(beforeRevision - 1); i >= oldest; --i) {
        const Change& change = history->change(static_cast<std::uint32_t>(i));
        if (change.tombstone && change.main < core.compactRevision) continue;
        if (sink.full()) return true;
        const auto kv = change.tombstone ? KeyValueView{key, {}, 0, change.main, 0, 0} : rows.record(change);
        if (!kv) return kv.error();
        sink.add(*kv);
    }
    return false;
}

std::string_view Store::indexedKey(std::string_view key) const {
    const KeyHistory* history = m_impl->core.index.find(key);
    return history != nullptr ? std::string_view(history->key()) : std::string_view();
}

}  // namespace raftarium::mvcc
