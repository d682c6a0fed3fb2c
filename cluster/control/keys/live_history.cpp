// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/live_history.h"

#include "cluster/control/client/changes.h"
#include "cluster/control/client/store_reader.h"
#include "cluster/control/keys/key_page.h"
#include "cluster/inspect/history/history_builder.h"

#include <algorithm>
#include <thread>

namespace raftarium::keys {

namespace {

class HistoryScan {
public:
    HistoryScan(client::EtcdClient& client, const std::string& prefix, inspect::HistoryBuilder& builder,
                const inspect::ProgressCallback& progress)
        : m_client(client),
          m_begin(beginRange(prefix, m_range)),
          m_builder(builder),
          m_info(builder.info()),
          m_progress(progress) {}

    base::Status run() {
        const auto compacted = client::readCompactRevision(m_client, m_begin);
        if (!compacted) return compacted.error();
        m_info.compactRevision = *compacted;
        m_info.oldestRevision = m_info.completeFrom = std::max<std::int64_t>(1, *compacted);
        m_info.revision = m_info.databaseRevision = std::max(m_info.revision, *compacted);
        m_total = m_info.revision - m_info.oldestRevision;
        if (auto read = *compacted > 0 ? readKeptVersions() : base::Status(); !read) return read;
        return readLaterVersions();
    }

private:
    using Clock = std::chrono::steady_clock;

    base::Status readKeptVersions() {
        constexpr std::int64_t kFirstKeys = 16, kMaxKeys = 5000, kPageBytes = 4 << 20;
        m_range.revision = m_info.compactRevision;
        m_range.serializable = true;
        m_range.limit = kFirstKeys;
        for (std::string from = m_begin;;) {
            auto page = m_client.range(from, m_range);
            if (!page) return page.error();
            if (from == m_begin) m_total += page->count;
            const auto bytes = addAndPause(page->kvs, std::ssize(page->kvs));
            if (!bytes) return bytes.error();
            if (!page->more || page->kvs.empty()) return {};
            from = page->kvs.back().key + '\0';
            m_range.limit = std::clamp<std::int64_t>(kPageBytes * m_range.limit / (*bytes + 1), 1,
                                                     std::min(kMaxKeys, 2 * m_range.limit));
        }
    }

    base::Status readLaterVersions() {
        constexpr std::int64_t kWindowRevisions = 1000;  // as many as etcd sends at once
        for (std::int64_t from = m_info.oldestRevision + 1; from <= m_info.revision; from += kWindowRevisions) {
            const std::int64_t to = std::min(m_info.revision, from + kWindowRevisions - 1);
            auto window = client::readChanges(
                m_client, {.key = m_begin, .rangeEnd = m_range.rangeEnd, .from = from, .to = to, .values = true});
            if (!window) return window.error();
            if (window->compactRevision != 0)
                return base::sayError(base::Errc::outOfRange,
                                      {RAFTARIUM_TEXT("History", "the store was compacted during the scan"), {}});
            if (const auto added = addAndPause(window->changes, to - from + 1); !added) return added.error();
            if (!window->confirmed)
                return base::sayError(
                    base::Errc::timeout,
                    {RAFTARIUM_TEXT("History", "the server did not confirm that it sent all changes"), {}});
        }
        return {};
    }

    // Returns the bytes that were added.
    base::Result<std::int64_t> addAndPause(auto& versions, std::int64_t steps) {
        constexpr std::int64_t kBytesPerMs = 20 << 10;
        std::int64_t bytes = 0;
        for (client::KeyValue& kv : versions) {
            bytes += std::ssize(kv.key) + std::ssize(kv.value);
            if (auto added = m_builder.add(
                    {kv.key, std::move(kv.value), kv.createRevision, kv.modRevision, kv.version, kv.lease});
                !added)
                return added.error();
        }
        m_done += steps;
        m_nextRequest += std::max<Clock::duration>(2 * (Clock::now() - m_nextRequest),
                                                   std::chrono::milliseconds(bytes / kBytesPerMs));
        while (m_done < m_total && Clock::now() < m_nextRequest) {
            if (m_progress && !m_progress({inspect::LoadPhase::readingDatabase, static_cast<std::uint64_t>(m_done),
                                           static_cast<std::uint64_t>(m_total)}))
                return inspect::loadCanceled();
            std::this_thread::sleep_until(std::min(m_nextRequest, Clock::now() + std::chrono::milliseconds(50)));
        }
        return bytes;
    }

    client::EtcdClient& m_client;
    client::RangeOptions m_range;
    std::string m_begin;
    inspect::HistoryBuilder& m_builder;
    inspect::HistoryInfo& m_info;
    const inspect::ProgressCallback& m_progress;
    std::int64_t m_done = 0, m_total = 0;
    Clock::time_point m_nextRequest = Clock::now();
};

base::Result<inspect::SharedHistory> readMemberFiles(const LiveHistoryQuery& query, const inspect::HistoryInfo& info,
                                                     std::uint64_t appliedIndex,
                                                     const inspect::ProgressCallback& progress) {
    auto store = inspect::OfflineStore::load(query.dataDirectory, {.lastIndex = appliedIndex}, progress);
    if (!store) return store.error();
    inspect::HistoryOptions options = query.options;
    options.committedRevision = INT64_MAX;
    options.quotaBytes = info.quotaBytes;
    return inspect::readHistory(std::move(*store), options, progress);
}

}  // namespace

base::Result<inspect::SharedHistory> readLiveHistory(client::EtcdClient& client, const LiveHistoryQuery& query,
                                                     const inspect::ProgressCallback& progress) {
    client::RangeOptions counting;
    counting.countOnly = counting.serializable = true;
    const auto now = client.range(query.prefix + '\0', counting);
    if (!now) return now.error();
    inspect::HistoryBuilder builder;
    inspect::HistoryInfo& info = builder.info();
    info.revision = info.databaseRevision = now->header.revision;
    const auto status = client.status();  // newer releases allow it only for root
    if (status) {
        info.size = {static_cast<std::uint64_t>(status->dbSize),
                     std::max<std::int64_t>(0, status->dbSize - status->dbSizeInUse)};
        info.quotaBytes = status->dbSizeQuota;
        info.noSpaceAlarm = std::ranges::any_of(
            status->errors, [](const std::string& error) { return error.find("NOSPACE") != std::string::npos; });
    }
    if (!query.adminSocket.empty())
        if (const auto stored = client::StoreReader::create("unix:" + query.adminSocket)->storage("", 1))
            info.quotaBytes = stored->quota == 0 ? -1 : static_cast<std::int64_t>(stored->quota);
    if (status && !query.dataDirectory.empty()) {
        auto history = readMemberFiles(query, info, status->raftAppliedIndex, progress);
        if (history || history.error().code == base::Errc::aborted || !query.options.backup.empty()) return history;
        info.warnings.push_back(
            {RAFTARIUM_TEXT("History", "The node’s files could not be read, so compacted versions are missing: {0}"),
             {inspect::reasonOf(history.error())}});
    }
    const base::Status scanned =
        query.scans ? HistoryScan(client, query.prefix, builder, progress).run() : base::Status();
    if (!scanned)
        info.warnings.push_back(
            {RAFTARIUM_TEXT("History", "The scan stopped early: {0}"), {inspect::reasonOf(scanned.error())}});
    if (!query.prefix.empty())
        info.warnings.push_back(
            {RAFTARIUM_TEXT("History", "Only the keys that start with {0} are read."), {query.prefix}});
    info.partial = !query.scans || !scanned;
    info.hasOtherKeys = !query.prefix.empty();
    return builder.finish();
}

}  // namespace raftarium::keys
