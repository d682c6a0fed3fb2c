// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A second cluster with the data of the first: what a checkpoint is, and where a run begins again.
//
// The copied members have the ids of the first ones, and their data knows them at the first ones' peer URLs. So each
// keeps that URL (NodeSpec::knownPeerPort) beside the port where it really listens, and the cluster gets an instance of
// its own, which its members ask of each other: no message goes from one cluster to the other
// (rpc/peers/peer_access.h). A cluster with etcd nodes cannot do that, so the peer URLs in its copied data are
// replaced instead (node/start/relocate.h).
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <functional>
#include <string>
#include <string_view>
#include <sys/types.h>

namespace raftarium::control {

// The nodes of `from` must stand still, stopped or paused: a copy is then what a crash of all of them would have left.
// The new cluster is whole or not there at all; nothing is started. Errc::exists: `name` is taken.
// `finish` may add files to the new directory before it gets its name.
base::Result<ClusterSpec> copyCluster(const ClusterSpec& from, const std::string& name,
                                      const std::function<base::Status(const ClusterSpec&)>& finish = {});
// This also copies a cluster that has a Raft rule disabled, so use it only for a copy that is not kept.
base::Result<ClusterSpec> copyAnyCluster(const ClusterSpec& from, const std::string& name,
                                         const std::function<base::Status(const ClusterSpec&)>& finish);

// The instance of an opened situation, and of its copies, starts with this. Its nodes then connect only to 127.0.0.1.
inline constexpr const char* kSituationInstance = "situation-";

// Files and directories below; holes stay holes, locks of databases are left out. The copy is durable.
base::Status copyTree(const std::string& from, const std::string& to);
// Writes into a new file, and leaves out the zeros at the end of `bytes`. The caller sets the file's size afterward.
base::Status writeSparsely(int file, std::string_view bytes, off_t offset, const std::string& name);

}  // namespace raftarium::control
