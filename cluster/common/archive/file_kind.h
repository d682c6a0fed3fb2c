// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decide what a file or folder is, for every command and for the app. file_use.h explains the result.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::archive {

enum class FileKind : std::uint8_t {
    unknown,     // binary content that matches no other kind
    unreadable,  // the path does not exist or cannot be opened
    special,     // a pipe, socket or device
    empty,

    folder,  // any folder that is none of the following
    dataDirectory,
    walDirectory,
    clusterFolder,
    unpackedSituation,
    sqliteFolder,  // of a k3s server that does not use etcd

    walSegment,
    database,            // etcd's database or snapshot file (bbolt), or a database whose meta pages are lost
    ownDatabase,         // a Raftarium node's database (LMDB)
    compressedDatabase,  // in a gzip or zip file, as k3s and RKE2 save their snapshots
    raftSnapshot,        // a .snap file
    recording,
    situation,
    repackedSituation,  // a zip archive that another program made from a situation's files

    clusterFile,
    lesson,
    exercise,
    schedule,
    json,
    pem,
    html,
    text,  // any other text

    archive,
    damagedArchive,
    document,  // Office and OpenDocument files, which are zip archives
    sqlite,
    foreign,  // another well-known format
};

struct FileType {
    FileKind kind = FileKind::unknown;
    std::string_view format = {};          // of an archive or a foreign file, such as "tar.gz" or "PNG"
    FileKind content = FileKind::unknown;  // what an archive holds; walSegment for a folder that has a WAL
    bool lacksMetaPages = false;           // of a database
    int errorNumber = 0;                   // of an unreadable path
    bool hasTextExtension = false;         // of an unknown file, which is then probably not UTF-8

    bool isZip() const { return format == "zip"; }
    bool isArchive() const { return !format.empty() && kind != FileKind::foreign; }
    bool isDatabase() const { return kind >= FileKind::database && kind <= FileKind::compressedDatabase; }
};

inline constexpr std::string_view kSituationManifest = "situation.json";

// This is enough to include a database's second meta page at any page size.
inline constexpr std::size_t kFileHeadBytes = 68 << 10;
// Decides from the first bytes of a file, without looking inside an archive. A few hundred bytes identify an intact
// binary file.
FileType detectContent(std::string_view head);

// Reads a bounded part of a regular file, and never opens a pipe or device. The name counts only if the content matches
// no kind: damage can leave nothing but the name of a WAL segment or database.
FileType detectFile(const std::string& path);

// The WAL reader finds a folder's segments by their names, such as 0000000000000001-0000000000000064.wal.
bool hasWalSegmentName(std::string_view path);

// These functions classify the path of an archive's entry.
bool isSystemFile(std::string_view path);  // added by an operating system or a tool, such as __MACOSX/._run
bool isDocumentPart(std::string_view path);
bool isSituationManifest(std::string_view path);

}  // namespace raftarium::archive
