// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An engine is the program that a node runs. It provides the node's command line and detects when the node is serving.
// What can be done with a node is described in capabilities.h.
#pragma once

#include "cluster/control/spec/cluster_spec.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::control {

struct Engine {
    EngineKind kind = EngineKind::raftarium;
    const char* name = "";     // in cluster.json: "raftarium", "etcd", "foreign"
    const char* program = "";  // file name of the program; empty: others run it
    // The command line, without the program; null for a remote member. Its pace is etcdPace() of the cluster's pace. A
    // Raftarium node gets the exact pace once it is running.
    std::vector<std::string> (*arguments)(const ClusterSpec& spec, const NodeSpec& node) = nullptr;
    // A running process has begun to serve. Blocks at most a second; from any thread.
    bool (*serves)(const NodeSpec& node, const client::Credentials& credentials) = nullptr;
};

const Engine& engineOf(EngineKind kind);
std::optional<EngineKind> engineKind(std::string_view name);

// Returns the arguments of raftariumctl for the proxy of an etcd node, except --pid and --notes-dir.
std::vector<std::string> proxyArguments(const ClusterSpec& spec, const NodeSpec& node);
// Returns true if the node, or its proxy, accepts connections on the admin socket.
bool listensOnAdminSocket(const NodeSpec& node);

}  // namespace raftarium::control
