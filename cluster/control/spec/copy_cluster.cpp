// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/spec/copy_cluster.h"

#include "cluster/common/base/coding.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/controller.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/store_tool.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <sys/random.h>

namespace raftarium::control {
namespace {

namespace fs = std::filesystem;

base::Status checkCopy(const ClusterSpec& from, const std::string& name) {
    if (auto checked = checkClusterName(name); !checked) return checked;
    for (const NodeSpec& node : from.nodes) {
        if (capabilitiesOf(node.engine).localProcess) continue;
        return base::sayError(
            base::Errc::unimplemented,
            {RAFTARIUM_TEXT("Control", "{0} is a remote member and cannot be controlled from here"), {node.name}});
    }
    std::error_code error;
    if (!fs::exists(clusterDirectory(name), error)) return {};
    return base::sayError(
        base::Errc::exists,
        {RAFTARIUM_TEXT("Control", "cluster \"{0}\" already exists ({1}): choose another name, or destroy it first"),
         {name, clusterDirectory(name)}});
}

// etcd supports neither --peer-addresses nor --instance-token, so the copied data gets the copy's own peer URLs.
base::Status relocateCopy(const ClusterSpec& from, ClusterSpec& copy) {
    copy.instance.clear();
    for (NodeSpec& node : copy.nodes) node.knownPeerPort = 0;
    const auto hasData = [](const NodeSpec& node) {
        std::error_code error;
        return fs::exists(node.dataDir + "/member/wal", error);
    };
    if (std::ranges::none_of(from.nodes, hasData)) {
        for (NodeSpec& node : copy.nodes) node.id = memberId(node.peerUrl(), copy.token);
        return {};
    }
    for (NodeSpec node : from.nodes) {
        // An initial member without data derives its ID from its peer URL, so it could not join the copy.
        if (!hasData(node) && !from.reconfigured)
            return base::sayError(
                base::Errc::unavailable,
                {RAFTARIUM_TEXT("Control", "cannot copy {0} because {1} has no data yet: start that node first"),
                 {from.name, node.name}});
        if (!hasData(node)) continue;
        node.dataDir = copy.directory + "/" + node.name;
        if (auto moved = relocateStore(node, from, copy); !moved) return moved;
    }
    return {};
}

}  // namespace

base::Result<ClusterSpec> copyCluster(const ClusterSpec& from, const std::string& name,
                                      const std::function<base::Status(const ClusterSpec&)>& finish) {
    if (!from.missingRule.empty())
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "{0} was created with a Raft rule disabled, so its data cannot be used elsewhere"),
             {from.name}});
    return copyAnyCluster(from, name, finish);
}

base::Result<ClusterSpec> copyAnyCluster(const ClusterSpec& from, const std::string& name,
                                         const std::function<base::Status(const ClusterSpec&)>& finish) {
    if (auto checked = checkCopy(from, name); !checked) return checked.error();
    std::uint64_t random = 0;
    if (::getrandom(&random, sizeof random, 0) != sizeof random)
        return ioError("cannot generate a random number", errno);
    const auto reserved = reservePorts(2 * from.nodes.size(), random);
    if (!reserved) return reserved.error();

    ClusterSpec spec = from;
    spec.name = name;
    spec.copiedFrom = from.name;
    spec.scripted = false;
    spec.instance =
        (from.instance.starts_with(kSituationInstance) ? kSituationInstance : name + "-") + base::hexId(random);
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
    if (made && hasProxiedNode(spec)) made = relocateCopy(from, spec);
    if (made) made = writeSpec(spec);
    if (made && finish) made = finish(spec);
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
