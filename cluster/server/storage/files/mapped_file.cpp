// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/files/mapped_file.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <mutex>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace raftarium::storage {

// The signal handler reads these fields, so they are atomic. An entry is free if `end` is 0.
struct GuardedMapping {
    std::atomic<std::uintptr_t> begin = 0, end = 0;
    std::atomic<bool> faulted = false;
};

namespace {

std::array<GuardedMapping, 256> guardedMappings;
struct sigaction previousBusAction;
std::uintptr_t systemPageBytes = 0;

void handleBusError(int number, siginfo_t* info, void*) {
    const auto address = reinterpret_cast<std::uintptr_t>(info->si_addr);
    for (GuardedMapping& mapping : guardedMappings) {
        const std::uintptr_t end = mapping.end;
        if (info->si_code <= 0 || address >= end || address < mapping.begin) continue;
        const std::uintptr_t page = address - address % systemPageBytes;
        mapping.faulted = true;
        if (::mmap(reinterpret_cast<void*>(page), end - page, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1,
                   0) != MAP_FAILED)
            return;
    }
    ::sigaction(number, &previousBusAction, nullptr);
    ::raise(number);
}

// Returns null if too many files are mapped.
GuardedMapping* guardMapping(std::string_view bytes) {
    static std::mutex mutex;
    const std::lock_guard lock(mutex);
    if (systemPageBytes == 0) {
        systemPageBytes = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
        struct sigaction action{};
        action.sa_sigaction = handleBusError;
        action.sa_flags = SA_SIGINFO;
        ::sigaction(SIGBUS, &action, &previousBusAction);
    }
    for (GuardedMapping& mapping : guardedMappings) {
        if (mapping.end != 0) continue;
        mapping.faulted = false;
        mapping.begin = reinterpret_cast<std::uintptr_t>(bytes.data());
        mapping.end = mapping.begin + bytes.size();
        return &mapping;
    }
    return nullptr;
}

std::int64_t modificationTime(const struct stat& file) {
    return file.st_mtim.tv_sec * 1'000'000'000 + file.st_mtim.tv_nsec;
}

}  // namespace

base::Result<std::unique_ptr<MappedFile>> MappedFile::open(const std::string& path) {
    std::unique_ptr<MappedFile> file(new MappedFile(path));
    if (auto mapped = file->map(); !mapped) return mapped.error();
    return file;
}

base::Status MappedFile::map() {
    const auto failure = [&](int number) {
        return base::Error{number == ENOENT ? base::Errc::notFound : base::Errc::ioError,
                           "cannot open " + m_path + ": " + std::strerror(number)};
    };
    m_descriptor = ::open(m_path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    struct stat file{};
    if (m_descriptor < 0 || ::fstat(m_descriptor, &file) != 0) return failure(errno);
    m_modifiedAt = modificationTime(file);
    const auto size = static_cast<std::size_t>(file.st_size);
    if (size == 0) return {};
    const void* memory = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, m_descriptor, 0);
    if (memory == MAP_FAILED) return failure(errno);
    m_bytes = {static_cast<const char*>(memory), size};
    m_guard = guardMapping(m_bytes);
    return m_guard != nullptr ? base::Status() : failure(EMFILE);
}

MappedFile::~MappedFile() {
    if (m_guard != nullptr) m_guard->end = 0;
    if (!m_bytes.empty()) ::munmap(const_cast<char*>(m_bytes.data()), m_bytes.size());
    if (m_descriptor >= 0) ::close(m_descriptor);
}

base::Status MappedFile::status() const {
    struct stat file{};
    const bool reachable = ::fstat(m_descriptor, &file) == 0;
    if (reachable &&
        (modificationTime(file) != m_modifiedAt || static_cast<std::size_t>(file.st_size) != m_bytes.size()))
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("Offline", "{0} changed while it was being read; open it again"), {m_path}});
    if (reachable && (m_guard == nullptr || !m_guard->faulted)) return {};
    return base::Error{base::Errc::ioError, "cannot read " + m_path + ": " + std::strerror(EIO)};
}

void MappedFile::releasePages() { ::madvise(const_cast<char*>(m_bytes.data()), m_bytes.size(), MADV_DONTNEED); }

}  // namespace raftarium::storage
