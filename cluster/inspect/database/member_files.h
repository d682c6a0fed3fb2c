// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find the files of a member's data directory, Raftarium's or etcd's.
#pragma once

#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/result.h"

#include <string>
#include <vector>

namespace raftarium::inspect {

// A path is empty if the file or directory does not exist.
struct MemberFiles {
    std::string dataDirectory;  // the parent of `member`, or a renamed `member`; empty for a database file
    std::string walDirectory, snapDirectory, database;
    bool inUse = false;  // a process holds a lock on the WAL. Locks held on another machine may be invisible
};

// Returns true if any process holds a lock on the file. Takes no lock, which could keep a member from starting.
bool isFileLocked(const std::string& path);

// `path` is a data directory, its `member`, `member/wal` or `member/snap` folder, or a database file. Fails with
// Errc::invalidArgument for a file of another kind, and with Errc::notFound for any other folder.
base::Result<MemberFiles> findMemberFiles(const std::string& path);

// This is archive::checkFileKind() for a reader of one member's files. Given a folder above the data directories, such
// as an unpacked archive, it fails with Errc::notFound and names them.
base::Status checkMemberPath(const std::string& path, archive::FileUse use);

// Returns `path` if it is a data directory, and otherwise the data directories up to two levels below it, also inside
// copied k3s and RKE2 trees. The paths are absolute and sorted.
std::vector<std::string> findDataDirectories(const std::string& path);

}  // namespace raftarium::inspect
