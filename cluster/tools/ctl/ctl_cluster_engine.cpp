// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_cluster_engine.h"

#include "cluster/common/base/other_users.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/engine.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/cluster_lock.h"
#include "cluster/inspect/database/database_file.h"
#include "cluster/tools/ctl/ctl_etcd_upgrade.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <map>
#include <vector>

namespace raftarium::tools {
namespace {

bool nodeRunsEtcd(const control::NodeSpec& node) { return control::capabilitiesOf(node.engine).proxied; }

base::Status changeEtcdProgram(const control::ClusterSpec& known, const std::string& given) {
    const auto version = control::etcdVersion(given);
    if (!version) return version.error();
    const auto program = control::findEtcdProgram(given);
    if (!program) return program.error();
    const auto usesAnother = [&](const control::NodeSpec& node) {
        return nodeRunsEtcd(node) && node.program != *program;
    };
    if (std::ranges::none_of(known.nodes, usesAnother)) return {};
    if (auto checked = checkEtcdUpgrade(known, *version); !checked) return checked;
    const auto lock = control::ClusterLock::acquire(known.directory);
    if (!lock && lock.error().code != base::Errc::unavailable) return lock.error();
    if (!lock)
        return usage("--etcd-program: the program cannot be changed while cluster " + known.name +
                     " is running; stop it first with 'raftariumctl cluster stop --cluster " + known.name + "'");
    auto spec = control::readSpec(known.directory);  // it may have changed before the lock was acquired
    if (!spec) return spec.error();
    for (control::NodeSpec& node : spec->nodes)
        if (nodeRunsEtcd(node)) node.program = *program;
    if (auto written = control::writeSpec(*spec); !written) return written;
    return print("cluster " + known.name + " now uses etcd " + *version + " (" + *program + ")\n");
}

std::string engineTextOf(const control::NodeStatus& node) {
    if (node.spec.isForeign()) return "remote";
    std::string text = control::engineOf(node.spec.engine).name;
    if (!nodeRunsEtcd(node.spec)) return text;
    text += node.version.empty() ? ", version unknown" : " " + node.version;
    return text + " (" + (node.spec.program.empty() ? "from the PATH" : node.spec.program) + ")";
}

}  // namespace

void addEngineOptions(CLI::App* command, CreateArguments& arguments) {
    command
        ->add_option("--engine", arguments.engine,
                     "Program that the nodes run: raftarium (the default), or an installed etcd 3.4 or newer")
        ->check(CLI::IsMember({"raftarium", "etcd"}));
    command
        ->add_option("--etcd-program", arguments.create.etcdProgram,
                     "Path to etcd (default: etcd on the PATH); implies --engine etcd, and is saved with the cluster")
        ->check([](const std::string& path) { return std::string(path.empty() ? "the path must not be empty" : ""); });
    command
        ->add_option(
            "--etcd-nodes", arguments.create.etcdNodes,
            "Run etcd only on this many nodes (the last ones) and Raftarium on the others; implies --engine etcd")
        ->check(CLI::Range(1, static_cast<int>(control::kNodesMax)));
}

bool hasEngineFlags(const CreateArguments& arguments) {
    return !arguments.engine.empty() || !arguments.create.etcdProgram.empty() || arguments.create.etcdNodes != 0;
}

control::EngineKind chosenEngine(const CreateArguments& arguments) {
    const auto implied = hasEngineFlags(arguments) ? control::EngineKind::etcd : control::EngineKind::raftarium;
    return control::engineKind(arguments.engine).value_or(implied);
}

base::Status checkEngineFlags(const CreateArguments& arguments) {
    if (control::capabilitiesOf(chosenEngine(arguments)).proxied) return {};
    if (!arguments.create.etcdProgram.empty()) return usage("--etcd-program cannot be used with --engine raftarium");
    if (arguments.create.etcdNodes != 0) return usage("--etcd-nodes cannot be used with --engine raftarium");
    return {};
}

base::Status applyEngineFlags(const CreateArguments& arguments, const control::ClusterSpec& known) {
    if (!hasEngineFlags(arguments)) return {};
    const auto count = std::ranges::count_if(known.nodes, nodeRunsEtcd);
    const bool wantsEtcd = control::capabilitiesOf(chosenEngine(arguments)).proxied;
    const int wantedCount = arguments.create.etcdNodes;
    if (wantsEtcd != (count > 0) || (wantedCount != 0 && wantedCount != count)) {
        const std::string flag = wantedCount != 0           ? "--etcd-nodes=" + std::to_string(wantedCount)
                                 : arguments.engine.empty() ? "--etcd-program"
                                                            : "--engine=" + arguments.engine;
        const std::string has = count == 0 ? "without etcd nodes"
                                           : "with etcd on " + std::to_string(count) + " of its " +
                                                 std::to_string(known.nodes.size()) + " nodes";
        return usage(flag + ": cluster " + known.name + " already exists " + has +
                     "; the engine cannot be changed later, so choose another name");
    }
    if (arguments.create.etcdProgram.empty()) return {};
    return changeEtcdProgram(known, arguments.create.etcdProgram);
}

base::Status checkStaysPrivate(const control::ClusterSpec& spec, const std::string& snapshot) {
    if (std::ranges::none_of(spec.nodes, nodeRunsEtcd) || spec.tls == control::ClientTls::mutual ||
        base::allowsOtherUsers())
        return {};
    const auto database = inspect::DatabaseFile::open(snapshot, false);
    if (!database) return database.error();
    bool isOwn = false;
    (*database)->scan(mvcc::Bucket::members, {}, {}, [&](std::string_view, std::string_view member) {
        isOwn = std::ranges::any_of(spec.nodes, [&](const control::NodeSpec& node) {
            return member.contains('"' + node.knownPeerUrl() + '"');
        });
        return !isOwn;
    });
    if (isOwn) return {};
    return usage(snapshot + " is not a backup of " + spec.name +
                 ", whose etcd ports are open to every user of this computer. Restore it into a cluster that was "
                 "created with --client-cert-auth, or set " +
                 base::kAllowOtherUsersVariable + "=1");
}

void addEtcdVersions(control::ClusterStatus& status) {
    std::map<std::string, std::string> versions;  // by program
    for (control::NodeStatus& node : status.nodes) {
        if (!nodeRunsEtcd(node.spec) || !node.version.empty()) continue;
        const auto [known, isNew] = versions.try_emplace(node.spec.program);
        if (isNew) {
            const auto version = control::etcdVersion(node.spec.program);
            if (version) known->second = *version;
            if (!version && status.problem.empty()) status.problem = version.error().text;
        }
        node.version = known->second;
    }
}

std::string enginesText(const control::ClusterStatus& status) {
    std::vector<std::pair<std::string, std::string>> groups;  // each engine with its nodes, in the order of the nodes
    for (const control::NodeStatus& node : status.nodes) {
        const std::string engine = engineTextOf(node);
        const auto group = std::ranges::find_if(groups, [&](const auto& one) { return one.first == engine; });
        if (group == groups.end())
            groups.emplace_back(engine, node.spec.name);
        else
            group->second += ", " + node.spec.name;
    }
    return groups.size() == 1 ? groups.front().first : absl::StrJoin(groups, "; ", absl::PairFormatter(" on "));
}

}  // namespace raftarium::tools
