// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where a cluster's files and sockets are.
//
//   $XDG_DATA_HOME/raftarium/clusters/NAME/   (0700)
//       cluster.json   the spec             lock          held by the supervisor; says where its socket is
//       n1/ n2/ ...    data directories     logs/n1.log   a node's own output; n1.log.1 ... of earlier starts
//                                           logs/n1.proxy.log   the output of an etcd node's proxy
//       tls/           certificates and keys of a cluster with TLS, see tls_files.h
//       run/           unix sockets (0700): supervisor, n1, n2 ...
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::control {

// sockaddr_un holds 108 bytes with the final zero; gRPC refuses longer ones.
inline constexpr std::size_t kSocketPathMax = 106;

// [a-z0-9-]{1,40}, no '-' first.
base::Status checkClusterName(const std::string& name);
std::string clusterDirectory(const std::string& name);
// Returns the first of "stem", "stem-2", "stem-3" and so on that has no cluster directory.
std::string unusedClusterName(const std::string& stem);
std::string specFile(const std::string& clusterDirectory);
std::string lockFile(const std::string& clusterDirectory);
std::string logFile(const std::string& clusterDirectory, const std::string& node);
std::string proxyLogFile(const std::string& clusterDirectory, const std::string& node);

// Where the sockets are: run/ in the cluster's directory. Made if missing. Where that path is too long or cannot be
// part of a URL, or its file system has no sockets, they are in /tmp/raftarium-UID/HASH; and if that is not ours alone
// (a symbolic link, another owner: others could take the nodes over) in $XDG_RUNTIME_DIR/raftarium/HASH, which is
// deleted at the last logout.
base::Result<std::string> socketDirectory(const std::string& clusterDirectory);
// Returns the directory for the sockets over which proxies notify each other. It is chosen in the same way, but their
// names are longer.
base::Result<std::string> notesDirectory(const std::string& clusterDirectory);
// Returns a unix:// URL that only this user can reach, for a node that holds another cluster's data.
base::Result<std::string> privateClientUrl(const std::string& clusterDirectory);

base::Status makeDirectory(const std::string& path);  // with parents, 0700
base::Text textOf(const base::Error& error);          // as data where it is said so, else as it stands
base::Error ioError(const std::string& what, int errorNumber);

// Allocated bytes of everything below.
std::uint64_t diskUse(const std::string& directory);

}  // namespace raftarium::control
