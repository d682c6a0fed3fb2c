// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A BackupFile is a database or snapshot file that may be compressed with gzip or zip, as k3s and RKE2 do. A compressed
// file is unpacked into a private temporary file, which lives as long as this object.
#pragma once

#include "cluster/common/archive/file_use.h"
#include "cluster/inspect/database/temporary_file.h"

#include <cstdint>

namespace raftarium::inspect {

class BackupFile {
public:
    static constexpr std::uint64_t kMaxUnpackedBytes = std::uint64_t{16} << 30;  // twice etcd's suggested maximum

    // Fails if the file's kind does not suit `use`, or if a zip archive contains several databases. A missing file is
    // left to its reader.
    static base::Result<BackupFile> open(const std::string& path, archive::FileUse use,
                                         std::uint64_t maxBytes = kMaxUnpackedBytes);

    std::string readablePath() const { return m_unpacked ? m_unpacked->path() : m_path; }
    // Replaces readablePath() in the error's text with the path that the user knows.
    base::Error withOwnPath(base::Error error) const;
    std::unique_ptr<TemporaryFile> takeUnpacked() { return std::move(m_unpacked); }  // null if it is not compressed

private:
    std::string m_path;
    std::unique_ptr<TemporaryFile> m_unpacked;
};

}  // namespace raftarium::inspect
