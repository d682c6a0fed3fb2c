// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/unknown_format.h"

#include "cluster/base/coding.h"
#include "cluster/storage/bbolt/bbolt_format.h"
#include "cluster/storage/files/posix_file_system.h"

#include <string_view>

namespace raftarium::inspect {
namespace {

constexpr std::size_t kUsualPageBytes = kDatabaseHeadBytes / 2;

bool hasBboltMagic(std::string_view head, std::size_t page) {
    const std::size_t offset = page + storage::bbolt::kPageHeaderBytes;
    return head.size() >= offset + 4 && base::readFixed32Le(head.data() + offset) == storage::bbolt::kMagic;
}

base::Text unknownFormatText(const std::string& path, std::string_view head) {
    if (head.empty())
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot: the file is empty"), {path}};
    if (path.ends_with(".wal") || path.ends_with(".snap"))
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database; open the data directory that contains it"), {path}};
    return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot, or its first pages are damaged"), {path}};
}

}  // namespace

std::optional<base::Error> explainUnknownFormat(const std::string& path) {
    const auto file = storage::posixFileSystem().open(path, base::OpenMode::read);
    if (!file) return file.error();
    const auto head = (*file)->readAt(0, kDatabaseHeadBytes);
    if (!head) return head.error();
    if (hasBboltMagic(*head, 0) || hasBboltMagic(*head, kUsualPageBytes)) return std::nullopt;
    return base::sayError(base::Errc::corruption, unknownFormatText(path, *head));
}

bool looksLikeDatabase(std::string_view head) {
    constexpr std::size_t kLmdbMagicOffset = 16;
    const bool isLmdb = head.size() > kLmdbMagicOffset && head.substr(kLmdbMagicOffset).starts_with("\xDE\xC0\xEF\xBE");
    return isLmdb || hasBboltMagic(head, 0) || hasBboltMagic(head, kUsualPageBytes);
}

}  // namespace raftarium::inspect
