// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Small files with certificates and keys. For the sources of this layer.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::tls {

// Tells whether a file is another one than before.
struct FileStamp {
    bool there = false;
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    std::int64_t sizeBytes = 0;
    base::Nanoseconds modified = 0;  // since 1970
    base::Nanoseconds changed = 0;   // inode change time

    static FileStamp of(const std::string& path);
    // It was written so short a time ago that it may be written again without another stamp.
    bool young() const;
    friend bool operator==(const FileStamp&, const FileStamp&) = default;
};

// Errors only give the reason.
base::Result<std::string> readFile(const std::string& path);  // at most 16 MiB
// Replaces the file as a whole; only its owner may read it. Errors name the file.
base::Status writePrivateFile(const std::string& path, std::string_view content);
base::Status makePrivateDirectories(const std::string& path);  // mode 0700; those that exist stay as they are

}  // namespace raftarium::tls
