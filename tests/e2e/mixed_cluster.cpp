// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/e2e/mixed_cluster.h"

#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"

namespace raftarium::e2e {

Engine engineOf(QChar letter) {
    if (letter == 'e') return Engine::etcd;
    return letter == 'f' ? Engine::etcd35 : Engine::raftarium;
}

bool enginesAreThere(const QString& members) {
    return (!members.contains('e') || etcdIsInstalled()) && (!members.contains('f') || !etcd35().isEmpty());
}

std::unique_ptr<NodeCluster> startMixed(const QString& members, const QStringList& flags) {
    auto cluster = std::make_unique<NodeCluster>(Engine::raftarium, findPorts(static_cast<int>(members.size())), flags);
    for (int i = 0; i < cluster->size(); ++i) cluster->setEngine(i, engineOf(members[i]));
    cluster->startAll();
    return cluster;
}

QString memberIdOf(const NodeCluster& cluster, int member) {
    const auto status = memberStatus(cluster.endpoint(member));
    return status ? QString::number(status->header().member_id(), 16) : QString();
}

bool moveLeaderTo(const NodeCluster& cluster, int member) {
    return waitUntil([&] {
        const int leader = leaderOf(cluster.endpoints());
        if (leader == member) return true;
        if (leader >= 0) cluster.ctl(leader, {"move-leader", memberIdOf(cluster, member)});
        return false;
    });
}

bool hasCompactedLog(const NodeCluster& cluster, int member) {
    const QByteArray output = cluster.log(member).toLower();
    return output.contains("compacted the in-memory log") || output.contains("compacted raft log");
}

std::unique_ptr<NodeCluster> startSnapshotSender(QChar engine, const QStringList& flags) {
    auto cluster = std::make_unique<NodeCluster>(engineOf(engine), findPorts(1),
                                                 flags + QStringList{QStringLiteral("--snapshot-count=100")});
    // This is not a flag, because etcd 3.4 and 3.5 would reject it.
    cluster->setEnvironment(QStringLiteral("ETCD_SNAPSHOT_CATCHUP_ENTRIES"), QStringLiteral("10"));
    cluster->startAll();
    return cluster;
}

bool writeUntilLogIsCompacted(const NodeCluster& cluster) {
    Writer writer(cluster.endpoint(0), std::string(1'000, 's'), 8);
    return waitUntil([&] { return writer.count() > 400; }) && waitUntil([&] { return hasCompactedLog(cluster, 0); });
}

bool hasInstalledSnapshot(const NodeCluster& cluster, int member) {
    const QByteArray output = cluster.log(member);
    return output.contains("installed the leader's snapshot") || output.contains("restored snapshot [index");
}

QByteArray logsOf(const NodeCluster& cluster) {
    QByteArray out;
    for (int i = 0; i < cluster.size(); ++i)
        out += "\n--- " + cluster.name(i).toUtf8() + '\n' + cluster.log(i).right(6'000);
    return out;
}

}  // namespace raftarium::e2e
