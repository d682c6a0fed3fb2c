// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/given/first_disks.h"

#include "cluster/common/os/atomic_write.h"
#include "cluster/control/given/log_notation.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/store_tool.h"

#include <filesystem>

namespace raftarium::control {
namespace {
namespace first_disks {

constexpr const char* kNotStartedMarker = "/not-started";
constexpr const char* kFirstSnapshot = "/member/snap/0000000000000000-0000000000000000.snap";

}  // namespace first_disks
}  // namespace

base::Status writeGivenDisks(const std::string& nodeProgram, const ClusterSpec& spec) {
    if (auto written = seedStores(nodeProgram, spec.directory); !written) return written;
    return os::writeTextAtomically(spec.directory + first_disks::kNotStartedMarker, "");
}

std::vector<std::string> takeNodesToKill(const ClusterSpec& spec) {
    std::error_code error;
    if (!std::filesystem::remove(spec.directory + first_disks::kNotStartedMarker, error)) return {};
    const auto parsed = parseGivenLogs(spec.logs);
    if (!parsed) return {};
    std::vector<std::string> names;
    for (std::size_t row = 0; row < parsed->logs.nodes.size(); ++row)
        if (parsed->logs.nodes[row].isDown) names.push_back(givenNodeName(row));
    return names;
}

base::Status copyFirstMembership(const ClusterSpec& spec, const NodeSpec& node) {
    namespace fs = std::filesystem;
    std::error_code error;
    if (spec.logs.empty() || !spec.reconfigured || fs::exists(node.dataDir + "/member/wal", error)) return {};
    const std::string target = node.dataDir + first_disks::kFirstSnapshot;
    for (const NodeSpec& other : spec.nodes) {
        const std::string source = other.dataDir + first_disks::kFirstSnapshot;
        if (!fs::exists(source, error)) continue;
        if (auto made = makeDirectory(fs::path(target).parent_path()); !made) return made;
        const auto copy = [&](const std::string& partial) {
            fs::copy_file(source, partial, fs::copy_options::overwrite_existing, error);
            return error ? base::Status(ioError("cannot copy " + source, error.value())) : base::Status();
        };
        return os::writeAtomically(target, copy, {.durable = true});
    }
    return {};  // the cluster has been restored from a backup, so its log names its members
}

bool hasGivenNodes(const ClusterSpec& spec) {
    const auto parsed = parseGivenLogs(spec.logs);
    if (!parsed || parsed->logs.nodes.size() != spec.nodes.size()) return false;
    for (std::size_t row = 0; row < spec.nodes.size(); ++row)
        if (spec.nodes[row].name != givenNodeName(row)) return false;
    return true;
}

}  // namespace raftarium::control
