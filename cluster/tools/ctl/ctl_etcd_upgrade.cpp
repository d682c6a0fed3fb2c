// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_etcd_upgrade.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/version.h"
#include "cluster/control/etcd_program.h"
#include "cluster/inspect/wal/member_log.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <algorithm>
#include <filesystem>

namespace raftarium::tools {
namespace {

// The files are named TERM-INDEX.snap.
raft::Index newestSnapshotIndex(const std::string& dataDirectory) {
    raft::Index newest = 0;
    std::error_code error;
    for (const auto& file : std::filesystem::directory_iterator(dataDirectory + "/member/snap", error)) {
        const std::string name = file.path().stem();
        if (file.path().extension() == ".snap")
            newest = std::max(newest, base::parseHexId(name.substr(name.find('-') + 1)).value_or(0));
    }
    return newest;
}

// etcd 3.7 panics when it replays one of the v2 requests that 3.5 and earlier write. It reports an unreadable WAL
// itself.
bool replaysV2Requests(const control::NodeSpec& node) {
    const raft::Index snapshot = newestSnapshotIndex(node.dataDir);
    const auto log = inspect::MemberLog::read(node.dataDir + "/member/wal", snapshot, {});
    return log && log->lastV2Request > snapshot;
}

}  // namespace

base::Status checkEtcdUpgrade(const control::ClusterSpec& cluster, const std::string& version) {
    const auto isEtcd = [](const control::NodeSpec& node) { return node.engine == control::EngineKind::etcd; };
    if (!std::ranges::all_of(cluster.nodes, isEtcd))
        if (auto mixes = control::checkMixesWithRaftarium(version); !mixes) return mixes;
    const auto before = control::etcdVersion(std::ranges::find_if(cluster.nodes, isEtcd)->program);
    const base::MinorVersion to = *base::parseMinorVersion(version);
    const base::MinorVersion from = before ? *base::parseMinorVersion(*before) : to;  // the old program may be gone
    const std::string subject = "--etcd-program: cluster " + cluster.name;
    if (to < from)
        return usage(subject + " uses etcd " + *before + ", and etcd " + version +
                     " cannot read its data; choose another cluster name");
    if (to.major == from.major && to.minor > from.minor + 1)
        return usage(subject + " uses etcd " + *before + ", and etcd cannot skip a minor version; start it with etcd " +
                     std::to_string(from.major) + "." + std::to_string(from.minor + 1) + " first");
    if (to < base::MinorVersion{3, 7} || std::ranges::none_of(cluster.nodes, replaysV2Requests)) return {};
    constexpr std::int64_t kDefaultSnapshotCount = 10'000;  // of etcd 3.6
    const std::int64_t writes = cluster.snapshotCount != 0 ? cluster.snapshotCount : kDefaultSnapshotCount;
    return usage(subject + " still has log entries from etcd 3.5 or earlier, on which etcd " + version +
                 " would crash; run it with etcd 3.6 until every node has taken a snapshot, which happens every " +
                 std::to_string(writes) + " writes");
}

}  // namespace raftarium::tools
