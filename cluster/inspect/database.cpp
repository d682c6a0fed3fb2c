// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database.h"

#include "cluster/inspect/offline/backup_file.h"
#include "cluster/inspect/offline/database_file.h"
#include "cluster/inspect/offline/member_files.h"
#include "cluster/inspect/offline/unknown_format.h"
#include "cluster/storage/backend/live_rows.h"
#include "cluster/storage/backend/lmdb_view.h"
#include "cluster/storage/bbolt/bbolt_reader.h"
#include "cluster/storage/files/posix_file_system.h"

#include <utility>

namespace raftarium::inspect {
namespace {

class BboltDatabase final : public Database {
public:
    BboltDatabase(std::string path, std::unique_ptr<storage::BboltReader> reader)
        : m_path(std::move(path)), m_reader(std::move(reader)) {}
    std::string path() const override { return m_path; }
    std::string format() const override { return "bbolt"; }
    base::Status scan(std::string_view bucket, const Visitor& visit) override {
        bool stopped = false;
        auto status = m_reader->scan(bucket, [&](std::string_view key, std::string_view value) -> base::Status {
            stopped = !visit(key, value);
            return stopped ? base::Status(base::Error{base::Errc::aborted, {}}) : base::Status();
        });
        return stopped ? base::Status() : status;
    }
    base::Result<std::uint64_t> count(std::string_view bucket) override {
        std::uint64_t rows = 0;
        const auto status = scan(bucket, [&](std::string_view, std::string_view) { return ++rows, true; });
        return status ? base::Result<std::uint64_t>(rows) : base::Result<std::uint64_t>(status.error());
    }

private:
    std::string m_path;
    std::unique_ptr<storage::BboltReader> m_reader;
};

class LmdbDatabase final : public Database {
public:
    LmdbDatabase(std::string path, std::unique_ptr<storage::LiveRows> rows)
        : m_path(std::move(path)), m_rows(std::move(rows)) {}
    LmdbDatabase(std::string path, std::unique_ptr<storage::LmdbView> view)
        : m_path(std::move(path)), m_view(std::move(view)) {}
    std::string path() const override { return m_path; }
    std::string format() const override { return "lmdb"; }
    base::Status scan(std::string_view bucket, const Visitor& visit) override {
        return scanPart(bucket, storage::LiveRows::Part::whole, visit);
    }
    base::Result<std::uint64_t> count(std::string_view bucket) override {
        std::uint64_t rows = 0;
        const auto status = scanPart(bucket, storage::LiveRows::Part::keys,
                                     [&](std::string_view, std::string_view) { return ++rows, true; });
        return status ? base::Result<std::uint64_t>(rows) : base::Result<std::uint64_t>(status.error());
    }

private:
    base::Status scanPart(std::string_view bucket, storage::LiveRows::Part part, const Visitor& visit) {
        for (std::size_t i = 0; i < static_cast<std::size_t>(mvcc::Bucket::count_); ++i) {
            if (mvcc::bucketName(static_cast<mvcc::Bucket>(i)) != bucket) continue;
            if (m_rows) return m_rows->scan(static_cast<mvcc::Bucket>(i), part, visit);
            ResidentBudget budget;
            m_view->scan(static_cast<mvcc::Bucket>(i), {}, {}, [&](std::string_view key, std::string_view value) {
                if (budget.spend(key.size() + value.size())) m_view->releasePages();
                return visit(key, value);
            });
            return m_view->status();
        }
        return {};
    }

    std::string m_path;
    std::unique_ptr<storage::LiveRows> m_rows;  // if a member has the file open
    std::unique_ptr<storage::LmdbView> m_view;  // otherwise
};

base::Result<std::unique_ptr<Database>> openFile(const std::string& path) {
    // Only the LMDB library can follow a running member's writes, but it crashes on a damaged file.
    if (isFileLocked(path + "-lock")) {
        auto rows = storage::LiveRows::open(path);
        if (!rows) return rows.error();
        return std::unique_ptr<Database>(std::make_unique<LmdbDatabase>(path, std::move(*rows)));
    }
    // The readers keep an unpacked file open after `backup` is gone.
    const auto backup = BackupFile::open(path);
    if (!backup) return backup.error();
    auto view = storage::LmdbView::open(backup->readablePath());
    if (view) return std::unique_ptr<Database>(std::make_unique<LmdbDatabase>(path, std::move(*view)));
    if (view.error().code != base::Errc::invalidArgument) return backup->withOwnPath(view.error());
    if (auto unknown = explainUnknownFormat(backup->readablePath())) return *unknown;
    auto reader = storage::BboltReader::open(storage::posixFileSystem(), backup->readablePath());
    if (!reader) return backup->withOwnPath(reader.error());
    return std::unique_ptr<Database>(std::make_unique<BboltDatabase>(path, std::move(*reader)));
}

}  // namespace

base::Result<std::unique_ptr<Database>> Database::open(const std::string& path) {
    base::FileSystem& fs = storage::posixFileSystem();
    if (!fs.list(path)) return openFile(path);
    for (const char* name :
         {"/member/snap/backend.lmdb", "/snap/backend.lmdb", "/backend.lmdb", "/member/snap/db", "/snap/db", "/db"}) {
        if (fs.exists(path + name)) return openFile(path + name);
    }
    return base::Error{base::Errc::notFound,
                       path + " contains no database (member/snap/backend.lmdb or member/snap/db)"};
}

}  // namespace raftarium::inspect
