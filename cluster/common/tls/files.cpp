// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/files_internal.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace raftarium::tls {
namespace {

constexpr std::size_t kMaxFileBytes = 16 << 20;
constexpr base::Nanoseconds kYoung = 2 * base::kSecond;

base::Nanoseconds nanoseconds(const timespec& time) { return time.tv_sec * base::kSecond + time.tv_nsec; }

base::Error fileFailed(const std::string& what) { return {base::Errc::ioError, what + ": " + std::strerror(errno)}; }

struct Descriptor {
    int fd = -1;
    ~Descriptor() {
        if (fd >= 0) close(fd);
    }
};

bool writeAll(int fd, std::string_view content) {
    while (!content.empty()) {
        const ssize_t written = write(fd, content.data(), content.size());
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) return false;
        content.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
}

}  // namespace

FileStamp FileStamp::of(const std::string& path) {
    struct stat info = {};
    if (stat(path.c_str(), &info) != 0) return {};
    return {true, info.st_dev, info.st_ino, info.st_size, nanoseconds(info.st_mtim), nanoseconds(info.st_ctim)};
}

// A time ahead of the clock is of before the clock was put back, and not young.
bool FileStamp::young() const {
    const base::Nanoseconds age = base::SystemClock().wallNow() - modified;
    return there && age < kYoung && age > -kYoung;
}

base::Result<std::string> readFile(const std::string& path) {
    const Descriptor file{open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
    if (file.fd < 0) return base::Error{base::Errc::ioError, std::strerror(errno)};
    std::string out;
    std::array<char, 16 << 10> part;
    for (;;) {
        const ssize_t got = read(file.fd, part.data(), part.size());
        if (got < 0 && errno == EINTR) continue;
        if (got < 0) return base::Error{base::Errc::ioError, std::strerror(errno)};
        if (got == 0) return out;
        out.append(part.data(), static_cast<std::size_t>(got));
        if (out.size() > kMaxFileBytes)
            return base::Error{base::Errc::invalidArgument, "the file is larger than 16 MiB"};
    }
}

base::Status writePrivateFile(const std::string& path, std::string_view content) {
    std::string temporary = path + ".XXXXXX";
    {
        const Descriptor file{mkostemp(temporary.data(), O_CLOEXEC)};  // mode 0600
        if (file.fd < 0) return fileFailed(path + ": cannot be created");
        if (!writeAll(file.fd, content) || fsync(file.fd) != 0) {
            const base::Error error = fileFailed(path + ": cannot be written");
            unlink(temporary.c_str());
            return error;
        }
    }
    if (rename(temporary.c_str(), path.c_str()) == 0) return {};
    const base::Error error = fileFailed(path + ": cannot be replaced");
    unlink(temporary.c_str());
    return error;
}

base::Status makePrivateDirectories(const std::string& path) {
    for (std::size_t slash = path.find('/', 1);; slash = path.find('/', slash + 1)) {
        const std::string part = path.substr(0, slash);
        if (!part.empty() && mkdir(part.c_str(), 0700) != 0 && errno != EEXIST)
            return fileFailed(part + ": cannot be created");
        if (slash == std::string::npos) return {};
    }
}

}  // namespace raftarium::tls
