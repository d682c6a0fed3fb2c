// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/backend/lmdb_environment.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/store_types.h"
#include "cluster/server/storage/backend/lmdb_rows.h"
#include "cluster/server/storage/backend/lmdb_view.h"
#include "cluster/server/storage/files/posix_file_system.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <span>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <utility>

namespace raftarium::storage {

namespace {

constexpr std::uint32_t kMagic = 0xBEEFC0DE;  // LMDB's, behind the header of the first page
constexpr off_t kMagicOffset = 16;
constexpr std::uint64_t kFullBytes = 1 << 20;  // more than one write of LMDB takes, except for a very large value
constexpr std::uint64_t kMapUnit = 1 << 20;    // a multiple of any page
constexpr unsigned kReadersMax = 4096;
constexpr MDB_dbi kNoDatabase = ~MDB_dbi{0};  // LMDB answers EINVAL, so that nothing is found

// LMDB reports an incomplete write as EIO. The usual reason is a full disk.
bool diskIsFull(const std::string& path) {
    struct statvfs disk {};
    return ::statvfs(path.c_str(), &disk) == 0 && disk.f_bavail * disk.f_frsize < kFullBytes;
}

// Returns an empty span if /proc is not mounted. Rounding the address down to a page of the file would not work,
// because the mapping is aligned only to the system's pages, which may be smaller.
std::span<char> mappingThatContains(const char* pointer) {
    const auto address = reinterpret_cast<std::uintptr_t>(pointer);
    std::ifstream maps("/proc/self/maps");
    std::uintptr_t begin = 0, end = 0;
    char dash = 0;
    for (std::string rest; maps >> std::hex >> begin >> dash >> end && std::getline(maps, rest);)
        if (begin <= address && address < end) return {reinterpret_cast<char*>(begin), end - begin};
    return {};
}

}  // namespace

MapBytes MapBytes::ofQuota(std::int64_t quotaBytes) {
    constexpr std::uint64_t kUsual = 64ULL << 30, kMost = 16ULL << 40;
    if (quotaBytes < 0) return {kMost, kUsual};
    const std::uint64_t quota =
        std::min(kMost / 4, static_cast<std::uint64_t>(quotaBytes == 0 ? mvcc::kDefaultQuotaBytes : quotaBytes));
    return {std::max(kUsual, 4 * quota), 2 * quota};
}

base::Error LmdbEnvironment::error(const char* what, int code) const {
    if (code == EIO && diskIsFull(m_path)) code = ENOSPC;
    base::Errc kind = base::Errc::ioError;
    std::string text = std::string("cannot ") + what + " " + m_path + ": ";
    switch (code) {
        case MDB_INVALID:
            return {base::Errc::corruption, text + "it is not a Raftarium database"};
        case MDB_VERSION_MISMATCH:
            return {base::Errc::corruption, text + "it was written by a different version of LMDB"};
        case MDB_CORRUPTED:
        case MDB_PAGE_NOTFOUND:
        case MDB_PANIC:
            kind = base::Errc::corruption;
            break;
        case MDB_MAP_FULL:
        case ENOSPC:
        case EDQUOT:
            kind = base::Errc::noSpace;
            break;
        case ENOENT:
            kind = base::Errc::notFound;
            break;
        default:
            break;
    }
    return {kind, text + mdb_strerror(code)};
}

base::Result<std::shared_ptr<LmdbEnvironment>> LmdbEnvironment::open(const std::string& path,
                                                                     const LmdbOptions& options) {
    std::shared_ptr<LmdbEnvironment> environment(new LmdbEnvironment(path));
    if (const auto status = environment->start(options); !status) return status.error();
    return environment;
}

base::Result<std::shared_ptr<LmdbEnvironment>> LmdbEnvironment::openForReading(const std::string& path) {
    std::shared_ptr<LmdbEnvironment> environment(new LmdbEnvironment(path));
    environment->m_descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (environment->m_descriptor < 0) return environment->error("open", errno);
    // LMDB would make a lock file beside any file; so other files are refused first.
    char magic[4] = {};
    if (::pread(environment->m_descriptor, magic, sizeof magic, kMagicOffset) != sizeof magic ||
        base::readFixed32Le(magic) != kMagic) {
        return environment->error("open", MDB_INVALID);
    }
    // Map size 0 means the one that the owner has.
    if (const int result = environment->openFile(0, MDB_RDONLY); result != 0) return environment->error("open", result);
    base::Status status = environment->checkLength();
    if (status) status = environment->openDatabases(true);
    if (!status) return status.error();
    return environment;
}

base::Status LmdbEnvironment::start(const LmdbOptions& options) {
    // LMDB allows several processes; a member must be the only one.
    m_descriptor = ::open(m_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (m_descriptor < 0) return error("open", errno);
    if (::flock(m_descriptor, LOCK_EX | LOCK_NB) != 0) {
        return base::Error{base::Errc::unavailable,
                           m_path + " is in use by another process; is this member already running?"};
    }
    // The index is built by a scan of everything. From a cold disk, reading page by page would be slow.
    ::posix_fadvise(m_descriptor, 0, 0, POSIX_FADV_WILLNEED);
    if (const auto status = openOwn(options); !status) return status;
    return openDatabases(false);
}

// Reserves less address space if there is not as much as wanted.
base::Status LmdbEnvironment::openOwn(const LmdbOptions& options) {
    struct stat file {};
    if (::fstat(m_descriptor, &file) != 0) return error("examine", errno);
    const std::uint64_t room = (2 * static_cast<std::uint64_t>(file.st_size) + kMapUnit - 1) / kMapUnit * kMapUnit;
    const std::uint64_t least = std::max(room, std::min(options.mapBytesLeast, options.mapBytes));
    std::uint64_t mapBytes = std::max(room, options.mapBytes);
    int result = 0;
    for (;; mapBytes = std::max(mapBytes / 2, least)) {
        result = openFile(mapBytes, options.fsync ? 0U : MDB_NOSYNC);
        // mmap(2) may call a length that is too large invalid, as it does under Valgrind.
        if ((result != ENOMEM && result != EINVAL) || mapBytes <= least) break;
        mdb_env_close(std::exchange(m_environment, nullptr));
    }
    if (result == 0) return checkLength();
    base::Error failure = error("open", result);
    if (result == ENOMEM)
        failure.text += ": cannot reserve " + std::to_string(mapBytes / kMapUnit) +
                        " MiB of address space; raise the limit (ulimit -v) or lower --quota-backend-bytes";
    return failure;
}

int LmdbEnvironment::openFile(std::uint64_t mapBytes, unsigned flags) {
    int result = mdb_env_create(&m_environment);
    if (result == 0 && mapBytes > 0) result = mdb_env_set_mapsize(m_environment, mapBytes);
    if (result == 0) result = mdb_env_set_maxdbs(m_environment, kBucketCount);
    if (result == 0) result = mdb_env_set_maxreaders(m_environment, kReadersMax);
    flags |= MDB_NOSUBDIR | MDB_NOTLS | MDB_NORDAHEAD;
    if (result == 0) result = mdb_env_open(m_environment, m_path.c_str(), flags, 0600);
    return result;
}

// If the file is shorter than its number of pages says, a read beyond its end would end the process.
base::Status LmdbEnvironment::checkLength() {
    MDB_envinfo info{};
    MDB_stat stat{};
    struct stat file {};
    if (const int result = mdb_env_info(m_environment, &info); result != 0) return error("examine", result);
    if (const int result = mdb_env_stat(m_environment, &stat); result != 0) return error("examine", result);
    if (::fstat(m_descriptor, &file) != 0) return error("examine", errno);
    const std::uint64_t needed = (static_cast<std::uint64_t>(info.me_last_pgno) + 1) * stat.ms_psize;
    if (static_cast<std::uint64_t>(file.st_size) >= needed) return {};
    if (LmdbView::open(m_path)) return {};  // only free pages are missing, and LMDB writes those before it reads them
    return base::Error{base::Errc::corruption, m_path + " is truncated: it has " + std::to_string(file.st_size) +
                                                   " bytes, but needs " + std::to_string(needed)};
}

base::Status LmdbEnvironment::openDatabases(bool readOnly) {
    MDB_txn* transaction = nullptr;
    int result = mdb_txn_begin(m_environment, nullptr, readOnly ? MDB_RDONLY : 0U, &transaction);
    if (result != 0) return error("open", result);
    for (std::size_t i = 0; i < kBucketCount && result == 0; ++i) {
        const std::string name(mvcc::bucketName(static_cast<mvcc::Bucket>(i)));
        result = mdb_dbi_open(transaction, name.c_str(), readOnly ? 0U : MDB_CREATE, &m_databases[i]);
        if (!readOnly || result != MDB_NOTFOUND) continue;
        m_databases[i] = kNoDatabase;
        result = 0;
    }
    if (result != 0) {
        mdb_txn_abort(transaction);
        return error("open", result);
    }
    result = mdb_txn_commit(transaction);
    return result == 0 ? base::Status() : error("open", result);
}

LmdbEnvironment::~LmdbEnvironment() {
    for (MDB_txn* transaction : m_idle) mdb_txn_abort(transaction);
    if (m_environment) mdb_env_close(m_environment);
    if (m_descriptor < 0) return;
    ::flock(m_descriptor, LOCK_UN);  // a child that another thread has just forked would keep the lock until its exec
    ::close(m_descriptor);
}

base::Status LmdbEnvironment::applyBucket(MDB_txn* transaction, mvcc::Bucket bucket, const WriteBuffer& buffer) {
    BufferCursor writes(buffer, bucket, buffer.sequence(), {});
    if (!writes.valid()) return {};
    MDB_cursor* cursor = nullptr;
    int result = mdb_cursor_open(transaction, database(bucket), &cursor);
    if (result != 0) return error("write", result);
    MDB_val lastKey{}, lastValue{};
    const bool empty = mdb_cursor_get(cursor, &lastKey, &lastValue, MDB_LAST) != 0;
    const std::string last(empty ? std::string_view() : lmdbBytes(lastKey));
    for (; writes.valid() && result == 0; writes.next()) {
        const BufferedWrite& write = writes.write();
        // The keys come in order. Appending needs no search and fills the pages.
        const unsigned flags = write.key > last && bucket == mvcc::Bucket::key ? MDB_APPEND : 0U;
        result = lmdbApply(transaction, database(bucket), cursor, write, flags);
    }
    mdb_cursor_close(cursor);
    return result == 0 ? base::Status() : error("write", result);
}

base::Status LmdbEnvironment::commit(const std::vector<std::shared_ptr<WriteBuffer>>& buffers) {
    // Another process that was killed while it read ("db dump") would keep the pages in use that it saw, for ever.
    mdb_reader_check(m_environment, nullptr);
    MDB_txn* transaction = nullptr;
    int result = mdb_txn_begin(m_environment, nullptr, 0, &transaction);
    if (result != 0) return error("write", result);
    for (const auto& buffer : buffers) {
        for (std::size_t i = 0; i < kBucketCount; ++i) {
            const auto status = applyBucket(transaction, static_cast<mvcc::Bucket>(i), *buffer);
            if (status) continue;
            mdb_txn_abort(transaction);
            return status;
        }
    }
    result = mdb_txn_commit(transaction);
    return result == 0 ? base::Status() : error("commit to", result);
}

base::Status LmdbEnvironment::copyCompact(const std::string& path) {
    int result = mdb_env_copy2(m_environment, path.c_str(), MDB_CP_COMPACT);
    if (result == 0) {
        const auto file = posixFileSystem().open(path, base::OpenMode::readWrite);
        if (!file) return file.error();
        return (*file)->sync();
    }
    base::Error failure = error("copy", result);
    failure.text += " (to " + path + ")";
    return failure;
}

base::Result<mvcc::BackendSize> LmdbEnvironment::size() {
    const auto transaction = beginRead();
    if (!transaction) return transaction.error();
    MDB_envinfo info{};
    MDB_stat stat{};
    mdb_env_info(m_environment, &info);
    mdb_env_stat(m_environment, &stat);
    // Database 0 lists the free pages: for each transaction their count and numbers.
    std::uint64_t freePages = 0;
    MDB_cursor* cursor = nullptr;
    if (mdb_cursor_open(*transaction, 0, &cursor) == 0) {
        MDB_val key{}, value{};
        while (mdb_cursor_get(cursor, &key, &value, MDB_NEXT) == 0) {
            freePages += base::readFixed64Le(static_cast<const char*>(value.mv_data));
        }
        mdb_cursor_close(cursor);
    }
    endRead(*transaction);
    const std::uint64_t pages = static_cast<std::uint64_t>(info.me_last_pgno) + 1;
    return mvcc::BackendSize{static_cast<std::int64_t>(pages * stat.ms_psize),
                             static_cast<std::int64_t>((pages - std::min(pages, freePages)) * stat.ms_psize)};
}

std::int64_t LmdbEnvironment::pageBytes() const {
    MDB_stat stat{};
    return mdb_env_stat(m_environment, &stat) == 0 ? stat.ms_psize : 0;
}

void LmdbEnvironment::releasePages() {
    MDB_envinfo info{};
    MDB_stat stat{};
    if (mdb_env_info(m_environment, &info) != 0 || mdb_env_stat(m_environment, &stat) != 0) return;
    const auto transaction = beginRead();
    if (!transaction) return;
    // LMDB does not expose the address of its map, but every key points into it.
    if (const LmdbCursor cursor(*transaction, database(mvcc::Bucket::meta), {}); cursor.valid()) {
        const std::span<char> map = mappingThatContains(cursor.key().data());
        ::madvise(map.data(), std::min(map.size(), (info.me_last_pgno + 1) * stat.ms_psize), MADV_DONTNEED);
    }
    endRead(*transaction);
}

base::Result<MDB_txn*> LmdbEnvironment::beginRead() {
    MDB_txn* transaction = nullptr;
    {
        const std::lock_guard lock(m_mutex);
        if (!m_idle.empty()) {
            transaction = m_idle.back();
            m_idle.pop_back();
        }
    }
    const int result =
        transaction ? mdb_txn_renew(transaction) : mdb_txn_begin(m_environment, nullptr, MDB_RDONLY, &transaction);
    if (result == 0) return transaction;
    if (transaction) mdb_txn_abort(transaction);
    return error("read", result);
}

void LmdbEnvironment::endRead(MDB_txn* transaction) {
    mdb_txn_reset(transaction);
    const std::lock_guard lock(m_mutex);
    m_idle.push_back(transaction);
}

base::Status removeLmdbFile(const std::string& path) {
    for (const char* suffix : {"", "-lock"}) {
        const auto status = posixFileSystem().remove(path + suffix);
        if (!status && status.error().code != base::Errc::notFound) return status;
    }
    return {};
}

base::Status syncParentDirectory(const std::string& path) {
    return posixFileSystem().syncDirectory(base::parentDirectory(path));
}

}  // namespace raftarium::storage
