// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// writeZip() creates a zip archive, using libzip.
#pragma once

#include "cluster/common/base/result.h"

#include <string>
#include <vector>

namespace raftarium::archive {

struct ZipSource {
    std::string path;  // in the archive
    std::string file;  // to copy; if it is empty, `content` is stored
    std::string content = {};
};

// The archive is written under a temporary name and then renamed, so a failure leaves an existing file as it was.
base::Status writeZip(const std::string& path, const std::vector<ZipSource>& sources);

}  // namespace raftarium::archive
