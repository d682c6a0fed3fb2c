// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/file_system.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/fd.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

namespace raftarium::control {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kPieceBytes = 1 << 20;

base::Status copyPart(int from, int to, off_t begin, off_t end, std::vector<char>& piece, const std::string& path) {
    while (begin < end) {
        const auto wanted = std::min<std::size_t>(piece.size(), static_cast<std::size_t>(end - begin));
        const ssize_t count = ::pread(from, piece.data(), wanted, begin);
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return ioError("cannot read " + path, errno);
        if (count == 0) return {};
        const std::string_view bytes(piece.data(), static_cast<std::size_t>(count));
        if (auto written = writeSparsely(to, bytes, begin, "the copy of " + path); !written) return written;
        begin += count;
    }
    return {};
}

// Segments of the log and databases reserve more room than they fill.
base::Status copyFile(const std::string& from, const std::string& to, std::vector<char>& piece) {
    const Fd source(::open(from.c_str(), O_RDONLY | O_CLOEXEC));
    if (!source) return ioError("cannot read " + from, errno);
    const Fd copy(::open(to.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
    if (!copy) return ioError("cannot write " + to, errno);
    struct stat status {};
    if (::fstat(source.get(), &status) != 0) return ioError("cannot access " + from, errno);
    for (off_t at = 0; at < status.st_size;) {
        off_t begin = ::lseek(source.get(), at, SEEK_DATA);
        if (begin < 0 && errno == ENXIO) break;
        off_t end = begin < 0 ? -1 : ::lseek(source.get(), begin, SEEK_HOLE);
        if (begin < 0 || end < 0) {  // a file system that does not tell
            begin = at;
            end = status.st_size;
        }
        if (auto copied = copyPart(source.get(), copy.get(), begin, end, piece, from); !copied) return copied;
        at = end;
    }
    if (::ftruncate(copy.get(), status.st_size) != 0) return ioError("cannot write " + to, errno);
    return ::fdatasync(copy.get()) == 0 ? base::Status() : base::Status(ioError("cannot sync " + to, errno));
}

}  // namespace

base::Status writeSparsely(int file, std::string_view bytes, off_t offset, const std::string& name) {
    bytes = bytes.substr(0, bytes.find_last_not_of('\0') + 1);
    while (!bytes.empty()) {
        const ssize_t written = ::pwrite(file, bytes.data(), bytes.size(), offset);
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) return ioError("cannot write " + name, errno);
        bytes.remove_prefix(static_cast<std::size_t>(written));
        offset += written;
    }
    return {};
}

base::Status copyTree(const std::string& from, const std::string& to) {
    if (auto made = makeDirectory(to); !made) return made;
    std::vector<std::string> directories{base::parentDirectory(to), to};
    std::vector<char> piece(kPieceBytes);
    std::error_code error;
    fs::recursive_directory_iterator it(from, error);
    for (const fs::recursive_directory_iterator end; !error && it != end; it.increment(error)) {
        const std::string target = to + "/" + it->path().lexically_relative(from).string();
        std::error_code unknown;
        if (it->is_directory(unknown)) {
            if (auto made = makeDirectory(target); !made) return made;
            directories.push_back(target);
        } else if (it->is_regular_file(unknown) && !target.ends_with("-lock")) {
            if (auto copied = copyFile(it->path().string(), target, piece); !copied) return copied;
        }
    }
    if (error) return ioError("cannot copy " + from, error.value());
    // Syncing a file does not make its name durable, and the caller may delete the original next.
    for (const std::string& directory : directories)
        if (auto synced = os::syncDirectory(directory); !synced) return synced;
    return {};
}

}  // namespace raftarium::control
