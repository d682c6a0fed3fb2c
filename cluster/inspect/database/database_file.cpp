// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/database_file.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/backup_file.h"
#include "cluster/server/mvcc/index/row_key.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/storage/backend/lmdb_view.h"
#include "cluster/server/storage/bbolt/bbolt_view.h"
#include "cluster/server/storage/files/posix_file_system.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

// Both formats commit by rewriting one of two meta pages at the start of the file, and a transaction never overwrites
// the pages of the last commit. A copy is therefore consistent if the start of the file is the same before and after.
base::Result<std::unique_ptr<TemporaryFile>> copyBetweenCommits(const base::File& source, const std::string& path) {
    constexpr int kAttempts = 20;
    constexpr std::size_t kHeadBytes = 128 << 10, kPieceBytes = 1 << 20;
    auto copy = TemporaryFile::create();
    if (!copy) return copy;
    const auto target = storage::posixFileSystem().open((*copy)->path(), base::OpenMode::readWrite);
    if (!target) return target.error();
    for (int attempt = 0; attempt < kAttempts; ++attempt) {
        const auto before = source.readAt(0, kHeadBytes);
        if (!before) return before.error();
        std::string piece;
        bool unchanged = true;
        for (std::uint64_t offset = 0; unchanged; offset += piece.size()) {
            if (auto read = source.readInto(offset, kPieceBytes, piece); !read) return read.error();
            if (piece.empty()) return copy;
            if (auto written = (*target)->writeAt(offset, piece); !written) return written.error();
            const auto after = source.readAt(0, kHeadBytes);
            if (!after) return after.error();
            unchanged = *after == *before;
        }
    }
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Offline",
                                          "{0} is in use and changes too often to be read; stop the member, or save a "
                                          "snapshot and open that"),
                           {path}});
}

// Neither format has checksums, but the record of a put repeats the revision in its row key. A deletion does not, and
// neither does the empty row that `snapshot restore --bump-revision` writes.
bool isConsistentKeyRow(std::string_view key, std::string_view value) {
    const auto row = mvcc::decodeRevision(key);
    mvcc::KeyValueView record;
    if (!row || !mvcc::decodeKeyValue(value, record)) return false;
    if (row->revision.main >> 62 != 0 || row->revision.sub >> 32 != 0) return false;
    return value.empty() || (row->tombstone ? !record.key.empty() : record.modRevision == row->revision.main);
}

std::string_view keyOfRow(const DatabaseFile::Row& row) { return row.first.view(); }

}  // namespace

DatabaseFile::DatabaseFile() = default;
DatabaseFile::~DatabaseFile() = default;

base::Result<std::unique_ptr<DatabaseFile>> DatabaseFile::open(const std::string& path, bool inUse, DatabaseMode mode) {
    auto backup = BackupFile::open(path, archive::FileUse::database);
    if (!backup) return backup.error();
    const auto source = storage::posixFileSystem().open(backup->readablePath(), base::OpenMode::read);
    if (!source) return source.error();
    const auto size = (*source)->size();
    if (!size) return size.error();
    std::unique_ptr<DatabaseFile> file(new DatabaseFile());
    file->m_path = path;
    file->m_fileBytes = *size;
    file->m_copy = backup->takeUnpacked();
    if (inUse) {
        auto copy = copyBetweenCommits(**source, path);
        if (!copy) return copy.error();
        file->m_copy = std::move(*copy);
    }
    if (auto opened = file->openView(file->readablePath(), mode); !opened) return file->withOwnPath(opened.error());
    return file;
}

base::Status DatabaseFile::openView(const std::string& path, DatabaseMode mode) {
    const auto viewMode = mode == DatabaseMode::previous   ? storage::ViewMode::previousCommit
                          : mode == DatabaseMode::readable ? storage::ViewMode::skipDamage
                                                           : storage::ViewMode::lastCommit;
    if (auto lmdb = storage::LmdbView::open(path, viewMode)) {
        m_view = std::move(*lmdb);
        m_format = DatabaseFormat::lmdb;
    } else if (lmdb.error().code != base::Errc::invalidArgument) {
        return lmdb.error();
    } else if (auto bbolt = storage::BboltView::open(path, viewMode)) {
        m_view = std::move(*bbolt);
        m_format = DatabaseFormat::bbolt;
    } else if (const auto type = archive::detectFile(path);
               type.kind != archive::FileKind::database || type.lacksMetaPages) {
        return base::sayError(
            base::Errc::corruption,
            {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot, or its first pages are damaged"), {m_path}});
    } else {
        return bbolt.error();
    }
    if (m_view->hasBucket(mvcc::Bucket::key) && m_view->hasBucket(mvcc::Bucket::meta)) return {};
    if (mode == DatabaseMode::readable)
        scanAllLeaves([this](std::string_view, std::string_view) { return !(m_hasOnlyLeaves = true); });
    if (m_hasOnlyLeaves) return {};
    return base::sayError(
        base::Errc::corruption,
        {RAFTARIUM_TEXT("Offline", "{0} is damaged or is not an etcd database: the key or meta bucket is missing"),
         {m_path}});
}

// Errors must name the user's file, not the private copy.
base::Error DatabaseFile::withOwnPath(base::Error error) const {
    if (m_copy && error.text.starts_with(m_copy->path())) error.text.replace(0, m_copy->path().size(), m_path);
    return error;
}

bool DatabaseFile::hasDamagedMetaPage() const { return m_view->hasDamagedMetaPage(); }

void DatabaseFile::noteRead(std::size_t bytes) {
    if (m_budget.spend(bytes)) releasePages();
}

DatabaseSize DatabaseFile::size() const {
    DatabaseSize size{m_view->totalBytes(), {}};
    if (damageCount() > 0 || !m_firstKeyRow.empty()) return size;
    size.freeBytes = size.bytes - std::min(size.bytes, m_view->usedBytes());
    return size;
}

void DatabaseFile::releasePages() {
    m_view->releasePages();
    for (const auto& owner : m_rowOwners) owner->m_view->releasePages();
}

bool DatabaseFile::noteRow(std::size_t bytes) {
    constexpr std::uint64_t kRowsPerReport = 4096, kLargeRowBytes = 16 << 10;
    noteRead(bytes);
    m_scannedBytes += bytes;
    if ((m_scannedRows++ % kRowsPerReport == 0 || bytes > kLargeRowBytes) &&
        std::this_thread::get_id() == m_progressThread)
        reportProgress();
    return !m_canceled;
}

std::optional<std::string_view> DatabaseFile::get(mvcc::Bucket bucket, std::string_view key) {
    const auto added = std::ranges::lower_bound(m_addedRows, key, {}, keyOfRow);
    const bool isAdded = bucket == mvcc::Bucket::key && added != m_addedRows.end() && keyOfRow(*added) == key;
    const auto value = isAdded ? added->second : m_view->get(bucket, key);
    noteRead(ResidentBudget::kPointReadBytes + (value ? value->size() : 0));
    return value;
}

void DatabaseFile::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    if (bucket != mvcc::Bucket::key || m_addedRows.empty()) return scanFile(bucket, from, to, visit);
    auto added = std::ranges::lower_bound(m_addedRows, from, {}, keyOfRow);
    bool more = true;
    const auto visitAddedBefore = [&](std::string_view end) {
        for (; more && added != m_addedRows.end() && (end.empty() || keyOfRow(*added) < end); ++added)
            more = noteRow(added->second.size()) && visit(keyOfRow(*added), added->second);
        return more;
    };
    scanFile(bucket, from, to, [&](std::string_view key, std::string_view value) {
        return more = visitAddedBefore(key) && visit(key, value);
    });
    visitAddedBefore(to);
}

void DatabaseFile::scanFile(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    if (m_hasOnlyLeaves && bucket != mvcc::Bucket::keyBounds)
        m_view->fail({base::Errc::corruption, m_path + ": the list of buckets is lost"});
    if (m_canceled || m_hasOnlyLeaves) return;
    if (bucket == mvcc::Bucket::key) from = std::max<std::string_view>(from, m_firstKeyRow);
    m_view->scan(bucket, from, to, [&](std::string_view key, std::string_view value) {
        if (bucket == mvcc::Bucket::key && !isConsistentKeyRow(key, value))
            return m_view->fail({base::Errc::corruption,
                                 m_path + ": row " + base::hexBytes(key.substr(0, 18)) + " of bucket key is damaged"});
        if (bucket == mvcc::Bucket::key) {
            const auto revision = static_cast<std::int64_t>(base::readFixed64Be(key.data()));
            if (revision - 1 > m_scannedRevision) m_lastMissingRevision = revision - 1;
            m_scannedRevision = std::max(m_scannedRevision, revision);
        }
        return noteRow(key.size() + value.size()) && visit(key, value);
    });
}

std::uint64_t DatabaseFile::damageCount() const { return m_view->damageCount(); }
bool DatabaseFile::skippedBranchPage() const { return m_hasOnlyLeaves || m_view->skippedBranchPage(); }

void DatabaseFile::scanAllLeaves(const Visitor& visit) {
    m_view->scanAllLeaves([&](std::string_view key, std::string_view value) {
        return noteRow(key.size() + value.size()) && (!isConsistentKeyRow(key, value) || visit(key, value));
    });
}

void DatabaseFile::addRows(const std::vector<Row>& rows, std::shared_ptr<DatabaseFile> owner) {
    m_addedRows.insert(m_addedRows.end(), rows.begin(), rows.end());
    std::ranges::sort(m_addedRows, {}, keyOfRow);
    if (owner) m_rowOwners.insert(std::move(owner));
}

std::vector<std::string> DatabaseFile::checkSmallBuckets() {
    std::vector<std::string> damaged;
    for (std::size_t i = 0; i < static_cast<std::size_t>(mvcc::Bucket::count_); ++i) {
        const auto bucket = static_cast<mvcc::Bucket>(i);
        const std::uint64_t before = damageCount();
        if (bucket != mvcc::Bucket::key) scan(bucket, {}, {}, [](std::string_view, std::string_view) { return true; });
        if (damageCount() != before) damaged.emplace_back(mvcc::bucketName(bucket));
    }
    return damaged;
}

bool DatabaseFile::skipOlderRevisions(std::int64_t count) {
    const auto rowKeyOf = [](std::int64_t revision) { return std::string(mvcc::RowKey({revision, 0}, false).view()); };
    const auto firstRowFrom = [this](const std::string& from) {
        std::string first;
        m_view->scan(mvcc::Bucket::key, from, {}, [&first](std::string_view key, std::string_view) {
            first = key;
            return false;
        });
        return first;
    };
    // A view only scans forward, so the newest revision is found one bit at a time.
    std::int64_t newest = 0;
    for (std::int64_t bit = std::int64_t{1} << 62; bit > 0; bit /= 2)
        if (!firstRowFrom(rowKeyOf(newest + bit)).empty()) newest += bit;
    m_firstKeyRow.clear();
    if (newest <= count) return false;
    m_firstKeyRow = rowKeyOf(newest - count + 1);
    return firstRowFrom({}) < m_firstKeyRow;
}

void DatabaseFile::reportProgress() {
    if (m_progress == nullptr || m_canceled) return;
    m_canceled = !(*m_progress)({LoadPhase::readingDatabase, std::min(m_scannedBytes, m_fileBytes), m_fileBytes});
}

base::Status DatabaseFile::status() const {
    const base::Status status = m_view->status();
    return status ? status : withOwnPath(status.error());
}

std::uint64_t DatabaseFile::counter(std::string_view name) {
    const auto value = get(mvcc::Bucket::meta, name);
    return value && value->size() == 8 ? base::readFixed64Be(value->data()) : 0;
}

base::Status DatabaseFile::withProgress(const ProgressCallback& progress, const std::function<base::Status()>& work) {
    m_progress = progress ? &progress : nullptr;
    m_progressThread = std::this_thread::get_id();
    m_scannedBytes = m_scannedRows = 0;
    const base::Status done = work();
    m_progress = nullptr;
    m_view->releasePages();
    if (m_canceled) return loadCanceled();
    if (auto damage = status(); !damage) return damage;
    if (done) return {};
    return base::Error{done.error().code, m_path + ": " + done.error().text};
}

std::int64_t DatabaseFile::compactRevision() {
    std::int64_t revision = 0;
    for (const char* name : {"scheduledCompactRev", "finishedCompactRev"}) {
        if (const auto row = mvcc::decodeRevision(get(mvcc::Bucket::meta, name).value_or(std::string_view())))
            revision = std::max(revision, row->revision.main);
    }
    return revision;
}

}  // namespace raftarium::inspect
