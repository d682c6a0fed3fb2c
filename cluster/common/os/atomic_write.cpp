// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/os/atomic_write.h"

#include "cluster/common/base/file_system.h"

#include <climits>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <random>
#include <system_error>
#include <unistd.h>

namespace raftarium::os {
namespace {

base::Error systemError(const std::string& what, int number) {
    const base::Errc code = number == ENOSPC || number == EDQUOT ? base::Errc::noSpace : base::Errc::ioError;
    return {code, what + ": " + std::generic_category().message(number)};
}

// These two return 0 or an errno value.
int syncPath(const std::string& path) {
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return errno;
    const int failure = ::fsync(file) == 0 ? 0 : errno;
    ::close(file);
    return failure;
}

int writeText(const std::string& path, std::string_view text, mode_t mode) {
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode);
    if (file < 0) return errno;
    int failure = 0;
    while (!text.empty() && failure == 0) {
        const ssize_t count = ::write(file, text.data(), text.size());
        if (count >= 0)
            text.remove_prefix(static_cast<std::size_t>(count));
        else if (errno != EINTR)
            failure = errno;
    }
    if (::close(file) != 0 && failure == 0) failure = errno;
    return failure;
}

// A signal handler can use only memory that is never freed, so this has room for one path. A program that writes
// several files at once deletes only the first.
struct PartialFileSlot {
    std::atomic<bool> isTaken = false, isReady = false;
    std::array<char, PATH_MAX> path{};
};
PartialFileSlot partialFileSlot;

class DeletedOnSignal {
public:
    explicit DeletedOnSignal(const std::string& path)
        : m_hasSlot(path.size() < partialFileSlot.path.size() && !partialFileSlot.isTaken.exchange(true)) {
        if (!m_hasSlot) return;
        std::memcpy(partialFileSlot.path.data(), path.c_str(), path.size() + 1);
        partialFileSlot.isReady = true;
    }
    ~DeletedOnSignal() {
        // If the handler has taken the path, the slot stays taken until the process ends.
        if (m_hasSlot && partialFileSlot.isReady.exchange(false)) partialFileSlot.isTaken = false;
    }
    DeletedOnSignal(const DeletedOnSignal&) = delete;
    DeletedOnSignal& operator=(const DeletedOnSignal&) = delete;

private:
    const bool m_hasSlot;
};

void deletePartialFileAndExit(int number) {
    if (partialFileSlot.isReady.exchange(false)) ::unlink(partialFileSlot.path.data());
    ::raise(number);
    ::_exit(128 + number);  // a container's first process ignores the default action
}

// Each writer has a name of its own, so that it never publishes another writer's unfinished file.
std::string partialName(const std::string& target) {
    std::random_device random;
    const std::string suffix = ".part-" + std::to_string(std::uniform_int_distribution<std::uint64_t>()(random));
    const std::size_t name = target.rfind('/') + 1;
    return (target.size() - name + suffix.size() <= NAME_MAX ? target : target.substr(0, name)) + suffix;
}

base::Status moveIntoPlace(const std::string& partial, const std::string& target, WriteOptions options) {
    namespace fs = std::filesystem;
    if (const int failure = options.durable ? syncPath(partial) : 0; failure != 0)
        return systemError("cannot sync " + partial, failure);
    std::error_code error;  // some file systems have no permissions
    if (options.isPrivate)
        fs::permissions(partial, fs::perms::owner_read | fs::perms::owner_write, error);
    else if (const fs::file_status existing = fs::status(target, error); fs::exists(existing))
        fs::permissions(partial, existing.permissions(), error);
    fs::rename(partial, target, error);
    if (error) return systemError("cannot write " + target, error.value());
    return options.durable ? syncDirectory(base::parentDirectory(target)) : base::Status();
}

}  // namespace

base::Status writeAtomically(const std::string& path, const std::function<base::Status(const std::string&)>& write,
                             WriteOptions options) {
    namespace fs = std::filesystem;
    std::error_code error;
    const fs::file_status existing = fs::status(path, error);
    // Standard output may be redirected to a regular file, which must stay the one that the shell opened.
    const bool isDescriptor =
        path.starts_with("/dev/std") || path.starts_with("/dev/fd/") || path.starts_with("/proc/");
    if (isDescriptor || (fs::exists(existing) && !fs::is_regular_file(existing))) {
        if (!options.durable) return write(path);
        return base::Error{base::Errc::ioError, "cannot write " + path + ": it is not a regular file"};
    }
    // Renaming over a symbolic link would replace the link instead of its target.
    const fs::path linked = fs::is_symlink(path, error) ? fs::canonical(path, error) : fs::path();
    const std::string target = linked.empty() ? path : linked.string(), partial = partialName(target);
    const DeletedOnSignal deletedOnSignal(partial);
    // The permissions of an open file cannot be taken back, so a file that may become private starts that way.
    const int failure = options.isPrivate || fs::exists(existing) ? writeText(partial, {}, 0600) : 0;
    base::Status status = failure == 0 ? write(partial) : systemError("cannot write " + path, failure);
    if (status) status = moveIntoPlace(partial, target, options);
    if (!status) fs::remove(partial, error);
    return status;
}

base::Status writeTextAtomically(const std::string& path, std::string_view text, WriteOptions options) {
    const auto writeAll = [&](const std::string& name) -> base::Status {
        const int failure = writeText(name, text, options.isPrivate ? 0600U : 0666U);
        if (failure == 0) return {};
        return systemError("cannot write " + path, failure);
    };
    return writeAtomically(path, writeAll, options);
}

void deletePartialFileOnSignals() {
    struct sigaction action{};
    action.sa_handler = deletePartialFileAndExit;
    action.sa_flags = static_cast<int>(SA_RESETHAND | SA_NODEFER);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) {
        struct sigaction before{};
        if (::sigaction(number, nullptr, &before) == 0 && before.sa_handler == SIG_DFL)
            ::sigaction(number, &action, nullptr);
    }
}

base::Status syncDirectory(const std::string& path) {
    const int failure = syncPath(path);
    if (failure == 0 || failure == EACCES || failure == EINVAL) return {};
    return systemError("cannot sync " + path, failure);
}

}  // namespace raftarium::os
