// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions reject a file of the wrong kind, with an error that says what the file is and what to do with it.
#pragma once

#include "cluster/common/archive/file_kind.h"
#include "cluster/common/base/result.h"

#include <optional>

namespace raftarium::archive {

// What a command or the app needs at a path.
enum class FileUse : std::uint8_t {
    wal,            // a segment, or a folder in which the reader looks for segments
    walDirectory,   // only such a folder
    dataDirectory,  // or a folder in which the reader looks for one
    store,          // a data directory or a database
    database,       // etcd's or Raftarium's, possibly compressed
    snapshot,       // only etcd's format
    recording,
    situation,
    app,  // any file that the app opens

    // The readers of text also accept pipes, and report the errors in any text that is not clearly of another kind.
    lesson,
    exercise,
    schedule,
    json,
    logs,
    pem,
};

// Fails with Errc::invalidArgument. A path that is missing or unreadable passes, so that its reader reports the reason.
base::Status checkFileKind(const std::string& path, FileUse use);
base::Status checkFileKind(const std::string& path, const FileType& type, FileUse use);

// Fails if writing a file of this kind would replace a file of another kind, as after a slip on the command line.
base::Status checkReplaceable(const std::string& path, FileKind written);

base::Text describeFile(const FileType& type);  // "a Raftarium recording"
// Returns a clause such as "unpack it with tar first", or nothing if Raftarium has no use for the file.
std::optional<base::Text> adviceOnFile(const std::string& path, const FileType& type);

}  // namespace raftarium::archive
