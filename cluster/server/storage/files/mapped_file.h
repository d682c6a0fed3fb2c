// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MappedFile maps a file for reading. Touching a mapped page that was truncated away, or that the disk cannot read,
// normally raises SIGBUS. Here the rest of the file reads as zeros instead, and status() reports the failure.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::storage {

struct GuardedMapping;

class MappedFile {
public:
    static base::Result<std::unique_ptr<MappedFile>> open(const std::string& path);
    MappedFile(const MappedFile&) = delete;
    MappedFile& operator=(const MappedFile&) = delete;
    ~MappedFile();

    std::string_view bytes() const { return m_bytes; }
    // Fails if the bytes read so far cannot be trusted, because the file has changed or a page was unreadable.
    base::Status status() const;
    // Stops counting the pages read so far as this process's memory. The bytes stay valid.
    void releasePages();

private:
    explicit MappedFile(std::string path) : m_path(std::move(path)) {}
    base::Status map();

    std::string m_path;
    int m_descriptor = -1;
    std::int64_t m_modifiedAt = 0;
    std::string_view m_bytes;
    GuardedMapping* m_guard = nullptr;
};

}  // namespace raftarium::storage
