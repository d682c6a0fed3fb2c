// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ZipReader reads the entries of a zip archive in order, using minizip. It never writes to the disk.
#pragma once

#include "cluster/exercise/input_file.h"

#include <cstdint>
#include <istream>
#include <memory>
#include <optional>
#include <string>

namespace raftarium::exercise {

struct ZipEntry {
    std::string path;        // in UTF-8, with forward slashes; a folder's path ends with one
    std::uint64_t size = 0;  // uncompressed, as declared by the archive; read() never returns more
    bool encrypted = false;
    bool supported = true;  // the entry is stored or deflated
};

class ZipReader {
public:
    explicit ZipReader(const InputFile& file);
    ~ZipReader();
    ZipReader(const ZipReader&) = delete;
    ZipReader& operator=(const ZipReader&) = delete;

    // Returns nothing at the end of the archive, or when its directory is damaged.
    std::optional<ZipEntry> next();
    bool damaged() const { return m_damaged; }
    // Returns the first `count` bytes of the current entry, or nothing if the entry is damaged. The checksum is
    // verified if `count` is the entry's size.
    std::optional<std::string> read(std::size_t count);

private:
    std::unique_ptr<std::istream> m_stream;
    void* m_zip = nullptr;  // minizip's unzFile
    bool m_started = false, m_damaged = false;
};

}  // namespace raftarium::exercise
