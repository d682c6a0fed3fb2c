// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/input_file.h"

#include "cluster/observe/trace/trace_format.h"

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace raftarium::exercise {
namespace {

class MemoryBytes final : public observe::TraceBytes {
public:
    explicit MemoryBytes(std::string_view bytes) : m_rest(bytes) {}

    bool read(char* to, std::size_t count) override {
        if (count > m_rest.size()) return false;
        m_rest.remove_prefix(m_rest.copy(to, count));
        return true;
    }

private:
    std::string_view m_rest;
};

}  // namespace

base::Result<std::unique_ptr<observe::TraceRecords>> InputFile::openRecords() const {
    if (!content) return observe::TraceRecords::open(name);
    return observe::TraceRecords::of(std::make_unique<MemoryBytes>(*content), content->size(), name);
}

FileFormat formatOf(std::string_view leadingBytes) {
    constexpr std::size_t kTarMagicOffset = 257;
    if (leadingBytes.starts_with(observe::kTraceMagic)) return FileFormat::recording;
    for (const char* magic : {"PK\x03\x04", "PK\x05\x06", "PK\x07\x08"})
        if (leadingBytes.starts_with(magic)) return FileFormat::zip;
    // RAR, 7-Zip, gzip, bzip2, xz and Zstandard.
    for (const char* magic : {"Rar!\x1A", "7z\xBC\xAF", "\x1F\x8B", "BZh", "\3757zXZ", "\x28\xB5\x2F\xFD"})
        if (leadingBytes.starts_with(magic)) return FileFormat::otherArchive;
    const bool isTar = leadingBytes.size() > kTarMagicOffset && leadingBytes.substr(kTarMagicOffset, 5) == "ustar";
    return isTar ? FileFormat::otherArchive : FileFormat::other;
}

base::Result<FileFormat> formatOfFile(const std::string& path) {
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error))
        return base::Error{base::Errc::ioError, error ? error.message() : "not a regular file"};
    std::ifstream in(path, std::ios::binary);
    char bytes[kFormatBytes];
    if (!in || in.read(bytes, sizeof bytes).bad()) return base::Error{base::Errc::ioError, std::strerror(errno)};
    return formatOf({bytes, static_cast<std::size_t>(in.gcount())});
}

}  // namespace raftarium::exercise
