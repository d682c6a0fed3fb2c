// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions keep the disks of a branch or a situation small. Most of a node's disk is the zeros at the end of its
// WAL segment, and a node preallocates those again when it starts.
#pragma once

#include "cluster/common/archive/zip_reader.h"
#include "cluster/common/archive/zip_writer.h"
#include "cluster/control/spec/cluster_spec.h"

#include <functional>

namespace raftarium::control {

// Turns the zeros at the end of each WAL file below `directory` into a hole, and deletes the databases' lock files. No
// node may be using them. The contents of the files stay the same, so this can be interrupted at any point.
void releaseUnusedSpace(const std::string& directory);

// Adds the files below `directory` as "PREFIX...", without lock files, temporary files and a WAL's unused space.
void addDiskFiles(const std::string& directory, const std::string& prefix, std::vector<archive::ZipSource>& sources);
// Writes the archive's current entry to `target`. It fails with Errc::corruption if the entry cannot be read.
base::Status unpackEntry(archive::ZipReader& zip, const std::string& target);

// --- A run's first disks are either in start/, or in start.zip. If that file exists, it is complete and start/ is not.
void packFirstDisks(const std::string& runDirectory);  // leaves them as they are if that fails or saves little
base::Status withFirstDisks(const std::string& runDirectory,
                            const std::function<base::Status(const std::string&)>& use);
base::Result<ClusterSpec> readFirstSpec(const std::string& runDirectory);  // this writes nothing
void addFirstDiskFiles(const std::string& runDirectory, const std::string& prefix,
                       std::vector<archive::ZipSource>& sources);

}  // namespace raftarium::control
