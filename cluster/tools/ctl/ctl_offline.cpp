// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_offline.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/server/storage/backend/lmdb_backend.h"
#include "cluster/server/storage/bbolt/bbolt_reader.h"
#include "cluster/server/storage/bbolt/bbolt_writer.h"
#include "cluster/server/storage/files/copy_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace raftarium::tools {
namespace {

constexpr const char* kOurs = "/member/snap/backend.lmdb";
constexpr const char* kEtcds = "/member/snap/db";

base::Error runs(const std::string& path) {
    return {base::Errc::unavailable, path + " is in use: stop the member first, or connect to it with --endpoints"};
}

// etcd locks its database with flock() while it runs.
class EtcdLock {
public:
    explicit EtcdLock(const std::string& path) : m_file(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {}
    ~EtcdLock() {
        if (m_file >= 0) ::close(m_file);
    }
    EtcdLock(const EtcdLock&) = delete;
    EtcdLock& operator=(const EtcdLock&) = delete;
    bool taken() const { return m_file >= 0 && ::flock(m_file, LOCK_EX | LOCK_NB) == 0; }

private:
    const int m_file;
};

base::Result<std::uint64_t> sizeOf(base::FileSystem& fs, const std::string& path) {
    const auto file = fs.open(path, base::OpenMode::read);
    if (!file) return file.error();
    return (*file)->size();
}

base::Status rewrite(base::FileSystem& fs, const std::string& from, const std::string& to) {
    const auto reader = storage::BboltReader::open(fs, from);
    if (!reader) return reader.error();
    const auto file = fs.open(to, base::OpenMode::createOrTruncate);
    if (!file) return file.error();
    storage::BboltWriter writer(**file);
    for (const std::string& bucket : (*reader)->buckets()) {
        if (auto begun = writer.beginBucket(bucket); !begun) return begun;
        const auto copied = (*reader)->scan(
            bucket, [&](std::string_view key, std::string_view value) { return writer.add(key, value); });
        if (!copied) return copied;
    }
    if (const auto finished = writer.finish(); !finished) return finished.error();
    return {};
}

base::Status defragmentEtcds(base::FileSystem& fs, const std::string& path) {
    const EtcdLock lock(path);
    if (!lock.taken()) return runs(path);
    return os::writeAtomically(path, [&](const std::string& partial) { return rewrite(fs, path, partial); },
                               {.durable = true, .isPrivate = true});
}

base::Status defragmentOurs(const std::string& path) {
    const auto backend = storage::openLmdbBackend(path, {});
    if (!backend) return backend.error().code == base::Errc::unavailable ? runs(path) : backend.error();
    return (*backend)->defragment();
}

base::Status copyFiles(base::FileSystem& fs, const std::string& from, const std::string& to) {
    const auto names = fs.list(from);
    if (!names) return names.error();
    if (auto made = fs.createDirectories(to); !made) return made;
    for (const std::string& name : *names) {
        // Skip lock files and temporary files, which belong to a particular process.
        if (name.ends_with("-lock") || name.ends_with(".tmp") || fs.list(from + "/" + name)) continue;
        const auto file = fs.open(from + "/" + name, base::OpenMode::read);
        if (!file) return file.error();
        if (auto copied = storage::copyFile(fs, **file, to + "/" + name); !copied) return copied;
    }
    return fs.syncDirectory(to);
}

std::string walOf(const MemberFolders& member) { return member.wal.empty() ? member.data + "/member/wal" : member.wal; }

}  // namespace

base::Result<StoreSize> defragmentStore(base::FileSystem& fs, const std::string& dataDir) {
    if (auto checked = inspect::checkMemberPath(dataDir, archive::FileUse::dataDirectory); !checked)
        return checked.error();
    const bool ours = fs.exists(dataDir + kOurs);
    StoreSize size{dataDir + (ours ? kOurs : kEtcds), 0, 0};
    if (!fs.exists(size.path))
        return base::Error{base::Errc::notFound,
                           dataDir + " is not a member's data directory: it has no member/snap/db"};
    const auto before = sizeOf(fs, size.path);
    if (!before) return before.error();
    if (auto done = ours ? defragmentOurs(size.path) : defragmentEtcds(fs, size.path); !done) return done.error();
    const auto after = sizeOf(fs, size.path);
    if (!after) return after.error();
    size.bytesBefore = *before;
    size.bytes = *after;
    return size;
}

base::Status copyMember(base::FileSystem& fs, const MemberFolders& from, const MemberFolders& to) {
    if (auto checked = inspect::checkMemberPath(from.data, archive::FileUse::dataDirectory); !checked) return checked;
    if (auto checked = inspect::checkMemberPath(from.wal, archive::FileUse::walDirectory); !checked) return checked;
    const std::string ours = from.data + kOurs, etcds = from.data + kEtcds;
    std::unique_ptr<storage::LmdbBackend> backend;  // holds the lock during the copy
    if (fs.exists(ours)) {
        auto opened = storage::openLmdbBackend(ours, {});
        if (!opened) return opened.error().code == base::Errc::unavailable ? runs(ours) : opened.error();
        backend = std::move(*opened);
    }
    const EtcdLock lock(etcds);
    if (fs.exists(etcds) && !lock.taken()) return runs(etcds);
    if (!fs.exists(ours) && !fs.exists(etcds))
        return base::Error{base::Errc::notFound,
                           from.data + " is not a member's data directory: it has no member/snap/db"};
    for (const std::string& folder : {to.data, walOf(to)})
        if (const auto content = fs.list(folder); fs.exists(folder) && !(content && content->empty()))
            return base::Error{base::Errc::exists, folder + " already exists"};
    if (auto copied = copyFiles(fs, from.data + "/member/snap", to.data + "/member/snap"); !copied) return copied;
    return copyFiles(fs, walOf(from), walOf(to));
}

}  // namespace raftarium::tools
