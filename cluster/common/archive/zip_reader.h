// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ZipReader reads the entries of a zip archive in order, using libzip. It never writes to the disk.
#pragma once

#include "cluster/common/archive/gzip_reader.h"
#include "cluster/common/archive/zip_repair.h"

#include <cstdint>
#include <optional>
#include <string>

struct zip;

namespace raftarium::archive {

struct ZipEntry {
    std::string path;        // in UTF-8, with forward slashes; a folder's path ends with one
    std::uint64_t size = 0;  // uncompressed, as declared by the archive; read() never returns more
    bool encrypted = false;
    bool supported = true;  // the entry is stored or deflated
};

class ZipReader {
public:
    // Reads `content`, which must outlive the reader, or else the file at `path`.
    explicit ZipReader(const std::string& path, std::optional<std::string_view> content = std::nullopt);
    ~ZipReader();
    ZipReader(const ZipReader&) = delete;
    ZipReader& operator=(const ZipReader&) = delete;

    // Returns nothing at the end of the archive, or when its directory is damaged.
    std::optional<ZipEntry> next();
    bool damaged() const { return m_damaged; }
    // Returns the first `count` bytes of the current entry, or nothing if the entry is damaged. The checksum is
    // verified if `count` is the entry's size.
    std::optional<std::string> read(std::size_t count);
    // Streams the current entry. Fails with Errc::corruption if the entry is damaged.
    base::Status readAll(const ChunkSink& sink);

private:
    zip* m_zip = nullptr;
    std::uint64_t m_count = 0, m_next = 0, m_size = 0;  // m_size belongs to the current entry
    RepairedZip m_repaired;                             // what m_zip reads, if the original was rejected
    bool m_damaged = false;
};

}  // namespace raftarium::archive
