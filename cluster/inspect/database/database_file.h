// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DatabaseFile reads an LMDB or bbolt file without locking it or creating a lock file. Keys and values stay valid as
// long as the object, but only a bounded part of the file stays in memory.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/database/temporary_file.h"
#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/offline_values.h"
#include "cluster/server/mvcc/backend/backend.h"
#include "cluster/server/mvcc/index/row_key.h"

#include <memory>
#include <set>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::storage {
class CheckedView;
}  // namespace raftarium::storage

namespace raftarium::inspect {

// Decides when to release mapped pages. A point read can map far more than the row that it reads.
class ResidentBudget {
public:
    static constexpr std::size_t kPointReadBytes = 512 << 10;
    // Returns true if the caller should release its pages now.
    bool spend(std::size_t bytes) {
        m_bytes += bytes;
        if (m_bytes < kLimitBytes) return false;
        m_bytes = 0;
        return true;
    }

private:
    static constexpr std::size_t kLimitBytes = 16 << 20;
    std::size_t m_bytes = 0;
};

class DatabaseFile final : public mvcc::ReadView {
public:
    // If `inUse` is set, reads a private copy, because the owner reuses pages without regard for a reader that has no
    // lock. Fails with Errc::unavailable if the file changes too often to be copied.
    static base::Result<std::unique_ptr<DatabaseFile>> open(const std::string& path, bool inUse,
                                                            DatabaseMode mode = DatabaseMode::current);
    ~DatabaseFile() override;

    std::optional<std::string_view> get(mvcc::Bucket bucket, std::string_view key) override;
    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override;
    base::Status status() const;      // fails once a read has found damage, or the file has changed
    bool hasDamagedMetaPage() const;  // if so, the last commit may be missing

    const std::string& path() const { return m_path; }
    std::string readablePath() const { return m_copy ? m_copy->path() : m_path; }  // of the unpacked file
    DatabaseFormat format() const { return m_format; }
    std::uint64_t consistentIndex() { return counter("consistent_index"); }
    std::uint64_t consistentTerm() { return counter("term"); }  // 0 for etcd 3.4
    // Returns the newest revision that the scans so far found no row for; 0 if there is none.
    std::int64_t lastMissingRevision() const { return m_lastMissingRevision; }
    std::int64_t compactRevision();  // 0 if the store was never compacted
    // Makes scans skip all but the newest `count` revisions. Returns false if there is nothing to skip.
    bool skipOlderRevisions(std::int64_t count);
    // Checks the buckets other than the key bucket, and returns the names of those with damage.
    std::vector<std::string> checkSmallBuckets();
    std::int64_t lastRowRevision() const { return m_scannedRevision; }  // of the scans so far
    std::uint64_t fileBytes() const { return m_fileBytes; }
    DatabaseSize size() const;  // scan all buckets first
    void releasePages();

    // These serve DatabaseMode::readable (see page_salvage.h). Rows are those of the key bucket.
    using Row = std::pair<mvcc::RowKey, std::string_view>;
    std::uint64_t damageCount() const;  // rises whenever a read skips something
    bool skippedBranchPage() const;     // in the last scan
    void scanAllLeaves(const Visitor& visit);
    // Makes reads include these rows, whose values point into this file or into `owner`.
    void addRows(const std::vector<Row>& rows, std::shared_ptr<DatabaseFile> owner = nullptr);

    // Runs `work`, which scans this file, and reports its progress. After a cancellation all scans end at once.
    base::Status withProgress(const ProgressCallback& progress, const std::function<base::Status()>& work);
    // Scans on other threads do not report their progress, so `work` calls this function between them.
    void reportProgress();

private:
    DatabaseFile();
    base::Status openView(const std::string& path, DatabaseMode mode);
    std::uint64_t counter(std::string_view name);
    base::Error withOwnPath(base::Error error) const;
    void noteRead(std::size_t bytes);
    bool noteRow(std::size_t bytes);  // returns false after a cancellation
    void scanFile(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit);

    std::string m_path;
    std::uint64_t m_fileBytes = 0;
    std::unique_ptr<TemporaryFile> m_copy;
    std::unique_ptr<storage::CheckedView> m_view;
    DatabaseFormat m_format = DatabaseFormat::none;
    std::string m_firstKeyRow;  // scans of the key bucket start no earlier
    std::vector<Row> m_addedRows;
    std::set<std::shared_ptr<DatabaseFile>> m_rowOwners;
    ResidentBudget m_budget;
    const ProgressCallback* m_progress = nullptr;
    std::thread::id m_progressThread;
    std::uint64_t m_scannedBytes = 0, m_scannedRows = 0;
    bool m_canceled = false, m_hasOnlyLeaves = false;
    std::int64_t m_scannedRevision = 1, m_lastMissingRevision = 0;
};

}  // namespace raftarium::inspect
