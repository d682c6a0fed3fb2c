// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/storage/files/atomic_write.h"

#include <cerrno>
#include <filesystem>
#include <fstream>

namespace raftarium::storage {

base::Status writeAtomically(const std::string& path, const std::function<base::Status(const std::string&)>& write) {
    namespace fs = std::filesystem;
    std::error_code error;
    const fs::file_status existing = fs::status(path, error);
    // Standard output may be redirected to a regular file, which must stay the one that the shell opened.
    const bool isDescriptor =
        path.starts_with("/dev/std") || path.starts_with("/dev/fd/") || path.starts_with("/proc/");
    if (isDescriptor || (fs::exists(existing) && !fs::is_regular_file(existing))) return write(path);
    // Renaming over a symbolic link would replace the link instead of its target.
    const fs::path linked = fs::is_symlink(path, error) ? fs::canonical(path, error) : fs::path();
    const std::string target = linked.empty() ? path : linked.string(), partial = target + ".part";
    fs::remove(partial, error);
    base::Status status = write(partial);
    if (status && fs::exists(existing)) fs::permissions(partial, existing.permissions(), error);
    if (status) fs::rename(partial, target, error);
    if (status && error) status = base::Error{base::Errc::ioError, "cannot write " + path + ": " + error.message()};
    if (!status) fs::remove(partial, error);
    return status;
}

base::Status writeTextAtomically(const std::string& path, std::string_view text) {
    return writeAtomically(path, [&](const std::string& name) -> base::Status {
        if ((std::ofstream(name, std::ios::binary) << text).flush()) return {};
        return base::Error{base::Errc::ioError, "cannot write " + path + ": " + std::generic_category().message(errno)};
    });
}

}  // namespace raftarium::storage
