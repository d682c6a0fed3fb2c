// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/offline/unknown_format.h"

#include "cluster/base/coding.h"
#include "cluster/storage/bbolt/bbolt_format.h"
#include "cluster/storage/files/posix_file_system.h"

#include <string_view>

namespace raftarium::inspect {
namespace {

// Returns the program that unpacks a file with this start, or null.
const char* unpackerFor(std::string_view head) {
    constexpr std::size_t kTarMagicOffset = 257;
    if (head.starts_with("\x1f\x8b")) return "gunzip";
    if (head.starts_with("\x28\xb5\x2f\xfd")) return "unzstd";
    if (head.starts_with("\3757zXZ")) return "unxz";
    if (head.starts_with("BZh")) return "bunzip2";
    if (head.starts_with("PK\3\4")) return "unzip";
    return head.size() > kTarMagicOffset && head.substr(kTarMagicOffset).starts_with("ustar") ? "tar" : nullptr;
}

bool hasBboltMagic(std::string_view head, std::size_t page) {
    const std::size_t offset = page + storage::bbolt::kPageHeaderBytes;
    return head.size() >= offset + 4 && base::readFixed32Le(head.data() + offset) == storage::bbolt::kMagic;
}

base::Text unknownFormatText(const std::string& path, std::string_view head) {
    if (head.empty())
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot: the file is empty"), {path}};
    if (const char* program = unpackerFor(head))
        return {RAFTARIUM_TEXT("Offline", "{0} is compressed or archived; unpack it with {1} first"),
                {path, std::string(program)}};
    if (path.ends_with(".wal") || path.ends_with(".snap"))
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database; open the data directory that contains it"), {path}};
    return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot, or its first pages are damaged"), {path}};
}

}  // namespace

std::optional<base::Error> explainUnknownFormat(const std::string& path) {
    constexpr std::size_t kUsualPageBytes = 4096;
    const auto file = storage::posixFileSystem().open(path, base::OpenMode::read);
    if (!file) return file.error();
    const auto head = (*file)->readAt(0, 2 * kUsualPageBytes);
    if (!head) return head.error();
    if (hasBboltMagic(*head, 0) || hasBboltMagic(*head, kUsualPageBytes)) return std::nullopt;
    return base::sayError(base::Errc::corruption, unknownFormatText(path, *head));
}

}  // namespace raftarium::inspect
