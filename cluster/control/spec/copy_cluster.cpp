// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/spec/copy_cluster.h"

#include "cluster/base/coding.h"
#include "cluster/control/controller.h"
#include "cluster/control/engine.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <sys/random.h>

namespace raftarium::control {
namespace {

namespace fs = std::filesystem;

base::Status checkCopy(const ClusterSpec& from, const std::string& name) {
    if (auto checked = checkClusterName(name); !checked) return checked;
    if (!from.missingRule.empty())
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "{0} was created with a Raft rule disabled, so its data cannot be used elsewhere"),
             {from.name}});
    for (const NodeSpec& node : from.nodes) {
        if (engineOf(node.engine).control) continue;
        return base::sayError(base::Errc::unimplemented,
                              {RAFTARIUM_TEXT("Control",
                                              "cannot copy {0} because it is running {1}, so the copy would connect to "
                                              "the original cluster. Only Raftarium nodes can be copied"),
                               {node.name, engineOf(node.engine).name}});
    }
    std::error_code error;
    if (!fs::exists(clusterDirectory(name), error)) return {};
    return base::sayError(
        base::Errc::exists,
        {RAFTARIUM_TEXT("Control", "cluster \"{0}\" already exists ({1}): choose another name, or destroy it first"),
         {name, clusterDirectory(name)}});
}

}  // namespace

base::Result<ClusterSpec> copyCluster(const ClusterSpec& from, const std::string& name) {
    if (auto checked = checkCopy(from, name); !checked) return checked.error();
    std::uint64_t random = 0;
    if (::getrandom(&random, sizeof random, 0) != sizeof random)
        return ioError("cannot generate a random number", errno);
    const auto reserved = reservePorts(2 * from.nodes.size(), random);
    if (!reserved) return reserved.error();

    ClusterSpec spec = from;
    spec.name = name;
    spec.copiedFrom = from.name;
    spec.instance = name + "-" + base::hexId(random);
    const std::string directory = clusterDirectory(name);
    // Built beside and renamed, as a new cluster is.
    spec.directory = clustersDirectory() + "/.new-" + base::hexId(random);
    auto made = makeDirectory(spec.directory);
    for (std::size_t i = 0; i < spec.nodes.size() && made; ++i) {
        NodeSpec& node = spec.nodes[i];
        node.knownPeerPort = from.nodes[i].knownPeerPort != 0 ? from.nodes[i].knownPeerPort : from.nodes[i].peerPort;
        node.clientPort = reserved->ports[2 * i];
        node.peerPort = reserved->ports[2 * i + 1];
        node.adminSocket.clear();
        node.dataDir = directory + "/" + node.name;
        std::error_code error;
        if (fs::exists(from.nodes[i].dataDir, error))
            made = copyTree(from.nodes[i].dataDir, spec.directory + "/" + node.name);
    }
    if (made) made = writeSpec(spec);
    if (made && ::rename(spec.directory.c_str(), directory.c_str()) != 0)
        made = ioError("cannot rename " + spec.directory + " to " + directory, errno);
    if (!made) {
        std::error_code error;
        fs::remove_all(spec.directory, error);
        return made.error();
    }
    spec.directory = directory;
    return spec;
}

}  // namespace raftarium::control
