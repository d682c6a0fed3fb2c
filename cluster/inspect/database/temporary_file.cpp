// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/temporary_file.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace raftarium::inspect {
namespace {

// /tmp is often held in memory, which would defeat the purpose.
std::string temporaryDirectory() {
    const char* chosen = std::getenv("TMPDIR");
    return chosen != nullptr && *chosen != '\0' ? chosen : "/var/tmp";
}

}  // namespace

base::Error TemporaryFile::failure(int errorNumber) {
    return base::sayError(
        base::Errc::ioError,
        {RAFTARIUM_TEXT("Offline",
                        "cannot write a temporary file in {0}: {1}; set TMPDIR to a directory with free space"),
         {temporaryDirectory(), std::strerror(errorNumber)}});
}

base::Result<std::unique_ptr<TemporaryFile>> TemporaryFile::create() {
    std::string path = temporaryDirectory() + "/raftarium-XXXXXX";
    const int descriptor = ::mkostemp(path.data(), O_CLOEXEC);
    if (descriptor < 0) return failure(errno);
    ::unlink(path.c_str());
    return std::unique_ptr<TemporaryFile>(new TemporaryFile(descriptor));
}

TemporaryFile::~TemporaryFile() { ::close(m_descriptor); }

}  // namespace raftarium::inspect
