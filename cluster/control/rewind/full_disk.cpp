// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/full_disk.h"

#include "cluster/control/fd.h"

#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <system_error>

namespace raftarium::control {

bool isDiskFull(const std::string& directory) {
    constexpr off_t kBytesPerNode = 8 << 20;  // its WAL segment and the next one
    std::string path = directory + "/.space-XXXXXX";
    const Fd file(::mkostemp(path.data(), O_CLOEXEC));
    int failure = errno;
    if (file) {
        ::unlink(path.c_str());
        failure = ::posix_fallocate(file.get(), 0, kBytesPerNode);
    }
    return failure == ENOSPC || failure == EDQUOT;
}

bool reportsFullDisk(const std::string& message) {
    const auto mentions = [&message](int number) {
        return message.find(std::generic_category().message(number)) != std::string::npos;
    };
    return mentions(ENOSPC) || mentions(EDQUOT);
}

base::Error fullDiskError(const std::string& directory) {
    return base::sayError(
        base::Errc::noSpace,
        {RAFTARIUM_TEXT("Control",
                        "the disk is full ({0}): free some space, for example by deleting branches, and try again"),
         {directory}});
}

}  // namespace raftarium::control
