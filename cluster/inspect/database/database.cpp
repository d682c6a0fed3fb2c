// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/database.h"

#include "cluster/inspect/database/database_file.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/server/storage/backend/live_rows.h"
#include "cluster/server/storage/files/posix_file_system.h"

#include <utility>

namespace raftarium::inspect {
namespace {

std::optional<mvcc::Bucket> bucketNamed(std::string_view name) {
    for (std::size_t i = 0; i < static_cast<std::size_t>(mvcc::Bucket::count_); ++i)
        if (mvcc::bucketName(static_cast<mvcc::Bucket>(i)) == name) return static_cast<mvcc::Bucket>(i);
    return std::nullopt;
}

class FileOrLiveDatabase final : public Database {
public:
    FileOrLiveDatabase(std::string path, std::unique_ptr<storage::LiveRows> rows)
        : m_path(std::move(path)), m_rows(std::move(rows)) {}
    explicit FileOrLiveDatabase(std::unique_ptr<DatabaseFile> file) : m_path(file->path()), m_file(std::move(file)) {}

    std::string path() const override { return m_path; }
    std::string format() const override {
        return m_file && m_file->format() == DatabaseFormat::bbolt ? "bbolt" : "lmdb";
    }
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
    base::Status scanPart(std::string_view name, storage::LiveRows::Part part, const Visitor& visit) {
        const auto bucket = bucketNamed(name);
        if (!bucket) return {};
        if (m_rows) return m_rows->scan(*bucket, part, visit);
        m_file->scan(*bucket, {}, {}, visit);
        return m_file->status();
    }

    std::string m_path;
    std::unique_ptr<storage::LiveRows> m_rows;  // if a Raftarium node has the file open
    std::unique_ptr<DatabaseFile> m_file;       // otherwise
};

base::Result<std::unique_ptr<Database>> openFile(const std::string& path) {
    // Only the LMDB library can follow a running member's writes, but it crashes on a damaged file.
    if (isFileLocked(path + "-lock")) {
        auto rows = storage::LiveRows::open(path);
        if (!rows) return rows.error();
        return std::unique_ptr<Database>(std::make_unique<FileOrLiveDatabase>(path, std::move(*rows)));
    }
    const auto owner = findMemberFiles(path);
    auto file = DatabaseFile::open(path, owner && owner->inUse);
    if (!file) return file.error();
    return std::unique_ptr<Database>(std::make_unique<FileOrLiveDatabase>(std::move(*file)));
}

}  // namespace

base::Result<std::unique_ptr<Database>> Database::open(const std::string& path) {
    base::FileSystem& fs = storage::posixFileSystem();
    if (!fs.list(path)) return openFile(path);
    for (const char* name :
         {"/member/snap/backend.lmdb", "/snap/backend.lmdb", "/backend.lmdb", "/member/snap/db", "/snap/db", "/db"}) {
        if (fs.exists(path + name) && !fs.list(path + name)) return openFile(path + name);
    }
    if (auto checked = checkMemberPath(path, archive::FileUse::store); !checked) return checked.error();
    return base::Error{base::Errc::notFound,
                       path + " contains no database (member/snap/backend.lmdb or member/snap/db)"};
}

}  // namespace raftarium::inspect
