// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/file_kind.h"

#include "cluster/common/archive/zip_reader.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>

namespace raftarium::archive {
namespace {

namespace fs = std::filesystem;

FileType unreadableFile(int errorNumber) { return {.kind = FileKind::unreadable, .errorNumber = errorNumber}; }

bool isInDataDirectory(std::string_view path) {
    return path.ends_with("snap/db") || path.ends_with("snap/backend.lmdb") ||
           path.find("member/wal/") != std::string_view::npos || path.find("member/snap/") != std::string_view::npos;
}

// Like detectContent(), but also reads the names in the tar headers that `head` includes.
FileType lookIntoHead(std::string_view head) {
    constexpr std::size_t kTarBlockBytes = 512, kTarNameBytes = 100;
    FileType type = detectContent(head);
    for (; type.format == "tar" && head.size() >= kTarBlockBytes; head.remove_prefix(kTarBlockBytes)) {
        const std::string_view block = head.substr(0, kTarBlockBytes);
        if (isInDataDirectory(block.substr(0, std::min(kTarNameBytes, block.find('\0')))) &&
            detectContent(block).format == "tar")
            type.content = FileKind::dataDirectory;
    }
    return type;
}

FileType detectHeadOf(const std::string& path) {
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (descriptor < 0) return unreadableFile(errno);
    std::string head(kFileHeadBytes, '\0');
    const ssize_t count = ::pread(descriptor, head.data(), head.size(), 0);
    const int errorNumber = errno;
    ::close(descriptor);
    if (count < 0) return unreadableFile(errorNumber);
    head.resize(static_cast<std::size_t>(count));
    return lookIntoHead(head);
}

bool hasWalSegments(const fs::path& folder) {
    std::error_code error;
    for (fs::directory_iterator it(folder, error), end; !error && it != end; it.increment(error))
        if (hasWalSegmentName(it->path().native())) return true;
    return false;
}

FileType detectFolder(const fs::path& folder) {
    std::error_code error;
    const auto hasFolder = [&](const char* name) { return fs::is_directory(folder / name, error); };
    const auto hasFile = [&](std::string_view name) { return fs::is_regular_file(folder / name, error); };
    const bool hasWal =
        hasWalSegments(folder / "member/wal") || hasWalSegments(folder / "wal") || hasWalSegments(folder);
    const FileKind content = hasWal ? FileKind::walSegment : FileKind::unknown;
    if (hasFolder("member/wal") || hasFolder("member/snap") || (hasFolder("wal") && hasFolder("snap")))
        return {FileKind::dataDirectory, {}, content};
    if (hasFile("cluster.json")) return {FileKind::clusterFolder};
    if (hasWal) return {FileKind::walDirectory, {}, content};
    if (hasFile(kSituationManifest) && hasFile("run")) return {FileKind::unpackedSituation};
    for (const char* name : {"state.db", "db/state.db", "server/db/state.db", "k3s/server/db/state.db"})
        if (hasFile(name) && detectHeadOf(folder / name).kind == FileKind::sqlite) return {FileKind::sqliteFolder};
    return {FileKind::folder};
}

FileType lookIntoGzip(const std::string& path) {
    std::string head;
    const base::Status read = readGzip(path, [&head](std::string_view chunk) -> base::Status {
        head = chunk;
        return base::Error{base::Errc::aborted, "the first chunk is enough"};
    });
    if (!read && read.error().code != base::Errc::aborted) return {FileKind::damagedArchive, "gzip"};
    const FileType inner = lookIntoHead(head);
    if (inner.format == "tar") return {FileKind::archive, "tar.gz", inner.content};
    if (inner.isDatabase()) return {FileKind::compressedDatabase, "gzip", inner.kind};
    return {FileKind::archive, "gzip", inner.format.empty() || inner.isZip() ? inner.kind : FileKind::unknown};
}

// All names are examined, but only the first files are opened.
FileType lookIntoZip(const std::string& path) {
    constexpr std::uint64_t kMaxPeekedBytes = 4 << 20, kOpeningCostBytes = 4096;
    ZipReader zip(path);
    FileType found{FileKind::archive, "zip"};
    bool hasDataDirectory = false;
    std::uint64_t peekedBytes = 0;
    while (const auto entry = zip.next()) {
        if (isSystemFile(entry->path)) continue;
        if (isSituationManifest(entry->path)) return {FileKind::repackedSituation, "zip"};
        if (isDocumentPart(entry->path)) return {FileKind::document, "zip"};
        hasDataDirectory = hasDataDirectory || isInDataDirectory(entry->path);
        const bool isSettled = hasDataDirectory || found.isDatabase() || peekedBytes >= kMaxPeekedBytes;
        if (isSettled || entry->encrypted || !entry->supported) continue;
        const auto head = zip.read(std::min<std::uint64_t>(entry->size, kFileHeadBytes));
        if (!head) return {FileKind::damagedArchive, "zip"};
        peekedBytes += head->size() + kOpeningCostBytes;
        const FileType inner = detectContent(*head);
        if (inner.isDatabase()) found.kind = FileKind::compressedDatabase;
        if (inner.kind >= FileKind::walSegment && inner.kind <= FileKind::situation) found.content = inner.kind;
    }
    if (zip.damaged()) return {FileKind::damagedArchive, "zip"};
    // The database alone would lack the writes that are only in the WAL.
    return hasDataDirectory ? FileType{FileKind::archive, "zip", FileKind::dataDirectory} : found;
}

}  // namespace

FileType detectFile(const std::string& path) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0) return unreadableFile(errno);
    if (S_ISDIR(status.st_mode)) return detectFolder(path);
    if (!S_ISREG(status.st_mode)) return {FileKind::special};
    const FileType type = detectHeadOf(path);
    if (type.kind == FileKind::archive && type.isZip()) return lookIntoZip(path);
    if (type.format == "gzip") return lookIntoGzip(path);
    const bool isUnknown = type.kind == FileKind::unknown;
    if ((isUnknown || type.kind == FileKind::empty) && path.ends_with(".wal")) return {FileKind::walSegment};
    if (isUnknown && (fs::path(path).filename() == "db" || path.ends_with(".db") || path.ends_with(".lmdb")))
        return {.kind = FileKind::database, .lacksMetaPages = true};
    constexpr std::string_view kTextExtensions[] = {".yaml", ".yml", ".json", ".jsonl"};
    if (isUnknown && std::ranges::contains(kTextExtensions, fs::path(path).extension().string()))
        return {.hasTextExtension = true};
    return type;
}

bool hasWalSegmentName(std::string_view path) {
    constexpr std::size_t kDigits = 16;
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return name.size() > 2 * kDigits && name[kDigits] == '-' && name.substr(2 * kDigits + 1) == ".wal";
}

bool isSystemFile(std::string_view path) {
    while (!path.empty()) {
        const std::string_view name = path.substr(0, path.find('/'));
        if (name.starts_with("._") || name == "__MACOSX" || name == ".DS_Store" || name == ".git" ||
            name == "Thumbs.db" || name == "desktop.ini")
            return true;
        path.remove_prefix(std::min(path.size(), name.size() + 1));
    }
    return false;
}

bool isDocumentPart(std::string_view path) { return path == "[Content_Types].xml" || path == "mimetype"; }

bool isSituationManifest(std::string_view path) { return path.substr(path.rfind('/') + 1) == kSituationManifest; }

}  // namespace raftarium::archive
