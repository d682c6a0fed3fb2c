// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find and check an installed etcd program, and describe the settings that etcd can run with.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/base/text.h"
#include "cluster/control/spec/pace.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

// etcd listens for its proxy at this address, on the node's own peer port, so it needs no port of its own. The proxy
// listens on that port at 127.0.0.1.
inline constexpr const char* kEtcdPeerHost = "127.0.0.2";

// Returns the absolute path of the program. `given` is a path, which may start with "~" or name the program's
// directory, or the name of a program on the PATH. If it is empty, "etcd" is used.
base::Result<std::string> findEtcdProgram(const std::string& given);

// Runs the program (see findEtcdProgram) with --version, for at most ten seconds, and returns a version such as
// "3.5.16". Fails if the program is not etcd 3.4 or newer.
base::Result<std::string> etcdVersion(const std::string& program);

// Returns a warning if this release is newer than those that Raftarium was tested with.
std::optional<base::Text> untestedEtcdWarning(const std::string& version);

// Fails if this release cannot found a cluster with Raftarium nodes, which act as etcd 3.5.
base::Status checkMixesWithRaftarium(const std::string& version);

// Renames the --experimental-* flags, which etcd 3.6 deprecated and 3.7 removed.
void adaptEtcdFlags(const std::string& version, std::vector<std::string>& flags);

// Returns the closest pace that etcd can run at. etcd counts its election timeout in heartbeats, and needs at least
// five of them.
PaceSpec etcdPace(const PaceSpec& pace);

}  // namespace raftarium::control
