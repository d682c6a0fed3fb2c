// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/unknown_format.h"

#include "cluster/base/coding.h"
#include "cluster/storage/bbolt/bbolt_format.h"
#include "cluster/storage/files/posix_file_system.h"

#include <algorithm>
#include <string_view>

namespace raftarium::inspect {
namespace {

constexpr std::string_view kSqliteSignature = "SQLite format 3";

base::Result<std::string> readHead(const std::string& path) {
    const auto file = storage::posixFileSystem().open(path, base::OpenMode::read);
    if (!file) return file.error();
    return (*file)->readAt(0, kDatabaseHeadBytes);
}

bool hasBboltMagic(std::string_view head, std::size_t page) {
    const std::size_t offset = page + storage::bbolt::kPageHeaderBytes;
    return head.size() >= offset + 4 && base::readFixed32Le(head.data() + offset) == storage::bbolt::kMagic;
}

// The offset of the second meta page is the page size of the system that created the file.
bool hasBboltMetaPage(std::string_view head) {
    for (std::size_t pageBytes = 4096; pageBytes < head.size(); pageBytes *= 2)
        if (hasBboltMagic(head, pageBytes)) return true;
    return hasBboltMagic(head, 0);
}

base::Text unknownFormatText(const std::string& path, std::string_view head) {
    if (head.empty())
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot: the file is empty"), {path}};
    if (head.starts_with(kSqliteSignature))
        return {
            RAFTARIUM_TEXT("Offline",
                           "{0} is a SQLite database, not an etcd store; k3s uses SQLite unless it was started with "
                           "--cluster-init"),
            {path}};
    constexpr std::pair<std::string_view, const char*> kSignatures[] = {{"\177ELF", "ELF"}, {"%PDF-", "PDF"},
                                                                        {"\x89PNG", "PNG"}, {"\xff\xd8\xff", "JPEG"},
                                                                        {"REDIS", "Redis"}, {"PGDMP", "PostgreSQL"}};
    for (const auto& [signature, kind] : kSignatures)
        if (head.starts_with(signature))
            return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot of etcd; its format is {1}"),
                    {path, kind}};
    const auto isText = [](unsigned char byte) { return byte >= ' ' || byte == '\n' || byte == '\r' || byte == '\t'; };
    if (std::ranges::all_of(head, isText) && head.find('\xff') == std::string_view::npos)
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot: the file contains text"), {path}};
    if (path.ends_with(".wal") || path.ends_with(".snap"))
        return {RAFTARIUM_TEXT("Offline", "{0} is not a database; open the data directory that contains it"), {path}};
    return {RAFTARIUM_TEXT("Offline", "{0} is not a database or snapshot, or its first pages are damaged"), {path}};
}

}  // namespace

std::optional<base::Error> explainUnknownFormat(const std::string& path) {
    const auto head = readHead(path);
    if (!head) return head.error();
    if (hasBboltMetaPage(*head)) return std::nullopt;
    return base::sayError(base::Errc::corruption, unknownFormatText(path, *head));
}

std::optional<base::Error> explainSqliteStore(const std::string& folder) {
    for (const char* name : {"/state.db", "/db/state.db", "/server/db/state.db", "/k3s/server/db/state.db"})
        if (storage::posixFileSystem().exists(folder + name))
            if (const auto head = readHead(folder + name); head && head->starts_with(kSqliteSignature))
                return base::sayError(base::Errc::notFound, unknownFormatText(folder + name, *head));
    return std::nullopt;
}

bool looksLikeDatabase(std::string_view head) {
    constexpr std::size_t kLmdbMagicOffset = 16;
    const bool isLmdb = head.size() > kLmdbMagicOffset && head.substr(kLmdbMagicOffset).starts_with("\xDE\xC0\xEF\xBE");
    return isLmdb || hasBboltMetaPage(head);
}

}  // namespace raftarium::inspect
