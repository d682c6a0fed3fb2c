// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/wal_cut.h"

#include <absl/strings/str_format.h>

#include <filesystem>
#include <fstream>

namespace raftarium::control {

base::Result<bool> cutWal(const std::string& dataDirectory, observe::WalOffset synced, observe::WalOffset written) {
    namespace fs = std::filesystem;
    // A segment's name starts with its number in hex, so the newest has the highest name.
    std::error_code error;
    fs::path newest;
    for (fs::directory_iterator file(fs::path(dataDirectory) / "member" / "wal", error), end; !error && file != end;
         file.increment(error))
        if (file->path().extension() == ".wal") newest = std::max(newest, file->path());
    if (error)
        return base::Error{base::Errc::ioError, "cannot list the WAL in " + dataDirectory + ": " + error.message()};
    if (synced.segment != written.segment ||
        !newest.filename().string().starts_with(absl::StrFormat("%016x-", written.segment)))
        return false;

    // A segment is preallocated with zeros, and every record starts with its length.
    std::uint64_t nextLength = 0;
    std::ifstream segment(newest, std::ios::binary);
    segment.seekg(static_cast<std::streamoff>(written.offset))
        .read(reinterpret_cast<char*>(&nextLength), sizeof nextLength);
    if (!segment.is_open() || nextLength != 0) return false;

    fs::resize_file(newest, synced.offset, error);
    if (error) return base::Error{base::Errc::ioError, "cannot truncate " + newest.string() + ": " + error.message()};
    return true;
}

}  // namespace raftarium::control
