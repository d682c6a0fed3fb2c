// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/situation_cluster.h"

#include "cluster/common/os/atomic_write.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/stored_disks.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <map>
#include <regex>

namespace raftarium::control {

namespace situation_cluster {
namespace {

constexpr std::size_t kMaxTokenBytes = 200;

struct NodePorts {
    std::uint16_t client = 0, peer = 0;
};

base::Result<ClusterSpec> readSavedSpec(const std::string& directory) {
    static const std::regex kNodeName("n[0-9]{1,7}");
    auto spec = readSpec(directory);
    if (!spec) return damagedSituation();
    if (auto reason = whyNotSaveSituation(*spec)) return std::move(*reason);
    const bool isPlain = std::ranges::all_of(spec->nodes, [](const NodeSpec& node) {
        return node.program.empty() && node.peerUrls.empty() && node.listenPeerUrl.empty() &&
               std::regex_match(node.name, kNodeName);
    });
    if (!isPlain || !isPlainName(spec->token, kMaxTokenBytes)) return damagedSituation();
    return spec;
}

// Returns the specs of all disks other than the cluster's present ones. A run that has a cutoff has no first disks.
base::Result<std::vector<ClusterSpec>> readOtherSpecs(const std::string& unpacked,
                                                      const std::vector<Branch>& branches) {
    std::vector<std::string> directories;
    const auto addFirstDisks = [&directories](const std::string& run) {
        std::error_code error;
        if (std::filesystem::exists(firstDisksOf(run), error)) directories.push_back(firstDisksOf(run));
    };
    addFirstDisks(unpacked);
    for (const Branch& branch : branches) {
        addFirstDisks(branch.directory);
        directories.push_back(lastDisksOf(branch.directory));
    }
    std::vector<ClusterSpec> specs;
    for (const std::string& directory : directories) {
        auto spec = readSavedSpec(directory);
        if (!spec) return spec.error();
        specs.push_back(std::move(*spec));
    }
    return specs;
}

// A name has the same ports in all runs, even if its ID differs. copyCluster() holds the lock on choosing ports.
base::Result<std::map<std::string, NodePorts>> choosePortsByName(const ClusterSpec& cluster,
                                                                 const std::vector<ClusterSpec>& specs) {
    std::map<std::string, NodePorts> ports;
    std::set<std::uint16_t> taken = portsOfAllClusters();
    for (const NodeSpec& node : cluster.nodes) {
        ports[node.name] = {node.clientPort, node.peerPort};
        taken.insert({node.clientPort, node.peerPort, node.knownPeerPort});
    }
    for (const ClusterSpec& spec : specs)
        for (const NodeSpec& node : spec.nodes) {
            ports.try_emplace(node.name);
            taken.insert({node.peerPort, node.knownPeerPort});
        }
    for (auto& entry : ports) {
        if (entry.second.client != 0) continue;
        const auto chosen = choosePorts(2, taken, memberId(entry.first, cluster.instance));
        if (!chosen) return chosen.error();
        entry.second = {chosen->front(), chosen->back()};
        taken.insert(chosen->begin(), chosen->end());
    }
    return ports;
}

// As in copyCluster(), each node stays known at the peer URL that its data has.
base::Status relocateSpecs(const ClusterSpec& cluster, std::vector<ClusterSpec>& specs) {
    const auto ports = choosePortsByName(cluster, specs);
    if (!ports) return ports.error();
    for (ClusterSpec& spec : specs) {
        spec.name = cluster.name;
        spec.instance = cluster.instance;
        spec.copiedFrom = cluster.copiedFrom;
        spec.scripted = cluster.scripted;
        for (NodeSpec& node : spec.nodes) {
            if (node.knownPeerPort == 0) node.knownPeerPort = node.peerPort;
            node.clientPort = ports->at(node.name).client;
            node.peerPort = ports->at(node.name).peer;
        }
        if (auto written = writeSpec(spec); !written) return written;
    }
    return {};
}

// readRun() checks a run's times, so they replace the unchecked ones of branch.json.
base::Status checkBranch(Branch branch) {
    const auto run = readRun(runFileOf(branch.directory));
    if (!run) return damagedSituation();
    branch.seed = run->seed;
    branch.originNs = run->originNs;
    branch.endNs = run->endNs;
    branch.forkNs = std::clamp(branch.forkNs, run->originNs, run->endNs);
    return updateBranch(branch);
}

base::Status moveIntoCluster(const std::string& unpacked, const std::vector<Branch>& branches,
                             const std::string& cluster) {
    for (const Branch& branch : branches) packFirstDisks(branch.directory);
    base::Status status;
    if (!branches.empty()) status = copyTree(branchesDirectory(unpacked), branchesDirectory(cluster));  // durably
    if (status) status = removeTree(branchesDirectory(unpacked));
    if (status) status = removeTree(lastDisksOf(unpacked));
    if (!status) return status;
    if (::rename(unpacked.c_str(), sessionDirectory(cluster).c_str()) != 0)
        return ioError("cannot rename " + unpacked, errno);
    return os::writeTextAtomically(resumeMarkerOf(cluster), "", {.durable = true});
}

}  // namespace
}  // namespace situation_cluster

std::optional<base::Error> whyNotSaveSituation(const ClusterSpec& spec) {
    if (supportsClock(spec) && spec.missingRule.empty()) return std::nullopt;
    return base::sayError(
        base::Errc::unimplemented,
        {RAFTARIUM_TEXT("Control", "a situation can hold only a local cluster of ordinary Raftarium nodes"), {}});
}

base::Error damagedSituation() {
    return base::sayError(base::Errc::corruption,
                          {RAFTARIUM_TEXT("Control", "the file is damaged or incomplete: save or copy it again"), {}});
}

base::Status createSituationCluster(const std::string& unpacked, const std::string& name) {
    if (!readRun(runFileOf(unpacked))) return damagedSituation();
    auto saved = situation_cluster::readSavedSpec(lastDisksOf(unpacked));
    if (!saved) return saved.error();
    const std::vector<Branch> branches = listBranches(unpacked);
    if (branches.size() > kMaxSituationBranches) return damagedSituation();
    for (const Branch& branch : branches)
        if (auto checked = situation_cluster::checkBranch(branch); !checked) return checked;
    auto others = situation_cluster::readOtherSpecs(unpacked, branches);
    if (!others) return others.error();
    saved->instance = kSituationInstance;
    const auto created = copyCluster(*saved, name, [&](const ClusterSpec& cluster) {
        if (auto relocated = situation_cluster::relocateSpecs(cluster, *others); !relocated) return relocated;
        return situation_cluster::moveIntoCluster(unpacked, branches, cluster.directory);
    });
    return created ? base::Status() : base::Status(created.error());
}

}  // namespace raftarium::control
