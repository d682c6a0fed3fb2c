// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of Members that modify the stores of stopped nodes.
#include "cluster/common/os/rename_all.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/members.h"
#include "cluster/control/supervisor/store_tool.h"
#include "cluster/control/why_not.h"

#include <filesystem>

namespace raftarium::control {
namespace {

constexpr const char* kRestoring = ".restoring";

void addRenames(const NodeSpec& node, std::vector<os::Rename>& renames) {
    std::error_code error;
    std::string kept = node.dataDir + ".before-restore";
    for (int number = 2; std::filesystem::exists(kept, error); ++number)
        kept = node.dataDir + ".before-restore-" + std::to_string(number);
    if (std::filesystem::exists(node.dataDir, error)) renames.push_back({node.dataDir, kept});
    renames.push_back({node.dataDir + kRestoring, node.dataDir});
}

void dropRestored(const ClusterSpec& spec) {
    std::error_code error;
    for (const NodeSpec& node : spec.nodes) std::filesystem::remove_all(node.dataDir + kRestoring, error);
}

}  // namespace

// No node's data is touched until the new directories of all nodes are complete.
base::Status Members::restore(const std::string& snapshot) {
    const auto lock = awaitEarlierChanges();
    ClusterSpec spec = m_table.spec();
    makeFirstMembers(spec);
    dropRestored(spec);
    base::Status status =
        restoreStores(m_processes.program(), spec, std::filesystem::path(spec.directory) / snapshot, kRestoring);
    for (const NodeEntry& node : m_table.nodes())
        if (status && node.state != observe::ProcessState::stopped) status = stillRunning(node.spec.name);
    std::vector<os::Rename> renames;
    for (const NodeSpec& node : spec.nodes) addRenames(node, renames);
    if (status) status = os::renameAll(renames, [this] { return m_table.changeSpec(makeFirstMembers); });
    dropRestored(spec);
    return status;
}

base::Status Members::damage(const std::string& name, const std::string& key) {
    const auto lock = awaitEarlierChanges();
    const auto index = m_table.find(name);
    if (!index) return index.error();
    return damageStore(m_processes.program(), m_table.at(*index).spec, key);
}

}  // namespace raftarium::control
