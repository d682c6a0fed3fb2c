// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// relocateMember() replaces peer URLs in the files of a stopped member, etcd's or ours. etcd always dials the URLs in
// its data, so a copy of an etcd cluster needs this to run next to the original.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"

#include <map>
#include <string>

namespace raftarium::node {

using PeerUrlChanges = std::map<std::string, std::string>;  // from each old URL to the new one

// Rewrites the membership in the WAL, the snapshot files and the database. IDs, terms, indexes, keys and values stay as
// they are. This is not atomic, so use it on a copy, and apply the same changes to every member.
base::Status relocateMember(base::FileSystem& fs, const std::string& dataDir, const PeerUrlChanges& changes);

}  // namespace raftarium::node
