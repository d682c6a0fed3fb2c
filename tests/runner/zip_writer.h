// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// writeZip() builds a zip archive byte by byte, so that tests control its headers. Link to ZLIB::ZLIB.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>
#include <zlib.h>

namespace raftarium::test {

struct ZipStyle {
    bool zip64 = false;  // sizes are in the extra field, however small they are
    bool utf8Flag = false;
    bool fromUnix = false;  // instead of Windows
};

inline std::string writeZip(const std::vector<std::pair<std::string, std::string>>& entries, ZipStyle style = {}) {
    const auto number = [](std::uint64_t value, int bytes) {
        std::string out;
        for (; bytes > 0; --bytes, value >>= 8) out += static_cast<char>(value);
        return out;
    };
    std::string files, directory;
    for (const auto& [name, content] : entries) {
        const auto* data = reinterpret_cast<const Bytef*>(content.data());
        uLongf size = compressBound(content.size());
        std::string packed(size, '\0');
        compress2(reinterpret_cast<Bytef*>(packed.data()), &size, data, content.size(), 1);
        packed = packed.substr(2, size - 6);  // without zlib's header and checksum
        const std::string extra =
            style.zip64 ? number(1, 2) + number(16, 2) + number(content.size(), 8) + number(packed.size(), 8) : "";
        const std::string header =
            number(style.zip64 ? 45 : 20, 2) + number(style.utf8Flag ? 0x800 : 0, 2) + number(Z_DEFLATED, 2) +
            number(0, 4) + number(crc32_z(0, data, content.size()), 4) +
            (style.zip64 ? number(UINT64_MAX, 8) : number(packed.size(), 4) + number(content.size(), 4)) +
            number(name.size(), 2) + number(extra.size(), 2);
        directory += "PK\1\2" + number(style.fromUnix ? 0x314 : 0x14, 2) + header + number(0, 10) +
                     number(files.size(), 4) + name + extra;
        files += "PK\3\4" + header + name + extra + packed;
    }
    return files + directory + "PK\5\6" + number(0, 4) + number(entries.size(), 2) + number(entries.size(), 2) +
           number(directory.size(), 4) + number(files.size(), 4) + number(0, 2);
}

}  // namespace raftarium::test
