// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/log_lock.h"

#include <algorithm>

namespace raftarium::node {

base::Result<std::unique_ptr<base::File>> lockLog(base::FileSystem& fs, const std::string& directory) {
    auto names = fs.list(directory);
    if (!names) return names.error();
    std::erase_if(*names, [](const std::string& name) { return !name.ends_with(".wal"); });
    const auto newest = std::max_element(names->begin(), names->end());
    if (newest == names->end())
        return base::Error{base::Errc::notFound, directory + ": no WAL found in this directory"};
    auto file = fs.open(directory + "/" + *newest, base::OpenMode::readWrite);
    if (!file) return file;
    if (auto status = (*file)->tryLock(); !status) return status.error();
    return file;
}

}  // namespace raftarium::node
