// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/clock/clock_file.h"

#include <cerrno>
#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <system_error>
#include <unistd.h>

namespace raftarium::clock {
namespace {

constexpr std::uint64_t kMagic = 0x334b434f4c434652;  // "RFCLOCK3"; the digit is the version of the layout

static_assert(std::atomic<double>::is_always_lock_free && std::atomic<Nanoseconds>::is_always_lock_free);

base::Error cannotUse(const std::string& path, const std::string& reason) {
    return {base::Errc::ioError, "cannot use the cluster clock " + path + ": " + reason};
}

bool isClockFile(int file) {
    struct stat status{};
    std::uint64_t magic = 0;
    return ::fstat(file, &status) == 0 && status.st_size == sizeof(ClockFile) &&
           ::pread(file, &magic, sizeof magic, 0) == sizeof magic && magic == kMagic;
}

// The zeros are really written, because a write to a hole in a mapped file would crash when the disk is full.
bool initialize(int file) {
    const std::string zeros(sizeof(ClockFile), '\0');
    errno = ENOSPC;  // for a short write
    return ::pwrite(file, zeros.data(), zeros.size(), 0) == sizeof(ClockFile) &&
           ::ftruncate(file, sizeof(ClockFile)) == 0 && ::pwrite(file, &kMagic, sizeof kMagic, 0) == sizeof kMagic;
}

base::Result<std::shared_ptr<ClockFile>> mapOpenFile(int file, const std::string& path, bool create) {
    if (!isClockFile(file)) {
        if (!create) return cannotUse(path, "it is not a clock file of this version of Raftarium");
        if (!initialize(file)) return cannotUse(path, std::generic_category().message(errno));
    }
    void* const memory = ::mmap(nullptr, sizeof(ClockFile), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (memory == MAP_FAILED) return cannotUse(path, std::generic_category().message(errno));
    return std::shared_ptr<ClockFile>(static_cast<ClockFile*>(memory),
                                      [](ClockFile* mapped) { ::munmap(mapped, sizeof(ClockFile)); });
}

}  // namespace

base::Result<std::shared_ptr<ClockFile>> ClockFile::map(const std::string& path, bool create) {
    const int file = ::open(path.c_str(), O_RDWR | O_CLOEXEC | (create ? O_CREAT : 0), 0600);
    if (file < 0) return cannotUse(path, std::generic_category().message(errno));
    auto mapped = mapOpenFile(file, path, create);
    ::close(file);
    return mapped;
}

// The writer fills the unused copy and then switches to it. A reader repeats only if a write completed meanwhile.
ClockState ClockFile::read() const {
    while (true) {
        const std::uint32_t before = generation;
        const SharedState& shared = states[before % 2];
        const ClockState state{shared.clusterNs, shared.realNs, shared.speed, shared.running, shared.limitNs};
        if (generation == before) return state;
    }
}

void ClockFile::write(const ClockState& state) {
    SharedState& unused = states[(generation + 1) % 2];
    unused.clusterNs = state.clusterNs;
    unused.realNs = state.realNs;
    unused.speed = state.speed;
    unused.running = state.running;
    unused.limitNs = state.limitNs;
    ++generation;
}

// std::atomic::wait() cannot be used here, because it only works within one process.
void ClockFile::wake(Slot& slot) {
    ++slot.wakeUps;
    ::syscall(SYS_futex, &slot.wakeUps, FUTEX_WAKE, 1, nullptr, nullptr, 0);
}

void ClockFile::awaitWakeUp(Slot& slot, std::uint32_t seen) {
    ::syscall(SYS_futex, &slot.wakeUps, FUTEX_WAIT, seen, nullptr, nullptr, 0);
}

ClockFile::Member* ClockFile::member(std::uint64_t id) {
    const auto found = std::ranges::find(members, id, [](const Member& each) { return each.id.load(); });
    return found == members.end() ? nullptr : &*found;
}

void ClockFile::announceChange() {
    ++changes;
    for (std::size_t index = 0; index < kSlots; ++index)
        if (pids[index] != 0) wake(nodeSlots[index]);
}

void ClockFile::leaveLockstepFor(Unrepeatable reason) {
    if (!lockstep) return;
    unrepeatable = reason;
    wakeSupervisor();
}

void ClockFile::wakeSupervisor() {
    ++supervisorWakeUps;
    ::syscall(SYS_futex, &supervisorWakeUps, FUTEX_WAKE, std::numeric_limits<int>::max(), nullptr, nullptr, 0);
}

void ClockFile::awaitSupervisorWakeUp(std::uint32_t seen, Nanoseconds atMostNs) {
    const timespec timeout{atMostNs / base::kSecond, atMostNs % base::kSecond};
    if (atMostNs > 0) ::syscall(SYS_futex, &supervisorWakeUps, FUTEX_WAIT, seen, &timeout, nullptr, 0);
}

}  // namespace raftarium::clock
