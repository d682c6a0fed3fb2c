// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/zip_repair.h"

#include <cstdint>
#include <fcntl.h>
#include <span>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace raftarium::archive {
namespace {

// A private mapping copies only the pages that change, so a large archive needs little memory.
RepairedZip mapPrivately(const std::string& path) {
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return {};
    struct stat info{};
    const std::size_t size = ::fstat(file, &info) == 0 ? static_cast<std::size_t>(info.st_size) : 0;
    void* const bytes =
        size > 0 ? ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_NORESERVE, file, 0) : MAP_FAILED;
    ::close(file);
    if (bytes == MAP_FAILED) return {};
    return {{static_cast<char*>(bytes), [size](char* mapped) { ::munmap(mapped, size); }}, size};
}

// The central directory is walked backward, because each record ends where the next one starts. That leaves the
// directories of nested archives unchanged, which their checksums require.
void clearUtf8Flags(std::span<char> zip) {
    constexpr std::size_t kHeaderBytes = 46, kMaxRecordBytes = kHeaderBytes + 3 * std::size_t{UINT16_MAX};
    constexpr std::size_t kZip64LocatorBytes = 20, kHighFlagsOffset = 9, kLengthOffsets[] = {28, 30, 32};
    constexpr char kUtf8Flag = 0x08;
    const std::string_view bytes(zip.data(), zip.size());
    std::size_t end = bytes.rfind("PK\5\6");
    if (end == bytes.npos || end < kHeaderBytes) return;
    if (bytes.substr(end - kZip64LocatorBytes).starts_with("PK\6\7")) end = bytes.rfind("PK\6\6", end);
    if (end == bytes.npos) return;
    for (std::size_t start = end; start-- > 0 && end - start <= kMaxRecordBytes;) {
        if (end - start < kHeaderBytes || !bytes.substr(start).starts_with("PK\1\2")) continue;
        const auto byteAt = [&](std::size_t offset) { return std::size_t{std::uint8_t(bytes[start + offset])}; };
        std::size_t size = kHeaderBytes;
        for (const std::size_t offset : kLengthOffsets) size += byteAt(offset) | byteAt(offset + 1) << 8U;
        if (start + size != end) continue;
        zip[start + kHighFlagsOffset] &= ~kUtf8Flag;
        end = start;
    }
}

}  // namespace

RepairedZip copyWithoutUtf8Flags(const std::string& path, std::optional<std::string_view> content) {
    RepairedZip copy =
        content ? RepairedZip{std::make_shared<char[]>(content->size()), content->size()} : mapPrivately(path);
    if (content) content->copy(copy.bytes.get(), copy.size);
    clearUtf8Flags({copy.bytes.get(), copy.size});
    return copy;
}

}  // namespace raftarium::archive
