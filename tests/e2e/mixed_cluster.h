// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clusters of our members and of real etcd's. Their members are written as letters: "ooe" is two of ours and an
// etcd 3.4; f is an etcd 3.5.
#pragma once

#include "tests/e2e/node_cluster.h"

#include <QString>

#include <memory>

namespace raftarium::e2e {

Engine engineOf(QChar letter);
bool enginesAreThere(const QString& members);
std::unique_ptr<NodeCluster> startMixed(const QString& members, const QStringList& flags = {});

QString memberIdOf(const NodeCluster& cluster, int member);  // hex, as etcdctl takes it; empty: no answer
// Asks for it until this member leads. False: it does not in time.
bool moveLeaderTo(const NodeCluster& cluster, int member);
// The member's output says that it has compacted its Raft log, so a member that joins needs a snapshot. etcd keeps
// 5,000 entries behind a snapshot, but drops entry 1 with its first snapshot in any case.
bool hasCompactedLog(const NodeCluster& cluster, int member);
// Starts a cluster of one member that takes a snapshot every 100 entries.
std::unique_ptr<NodeCluster> startSnapshotSender(QChar engine, const QStringList& flags = {});
// Writes enough for such a member's store to have hundreds of pages. Returns false if its log is not compacted in time.
bool writeUntilLogIsCompacted(const NodeCluster& cluster);
// The member's output says that it has installed a snapshot from the leader.
bool hasInstalledSnapshot(const NodeCluster& cluster, int member);
// The end of each member's own output, for a test that fails.
QByteArray logsOf(const NodeCluster& cluster);

}  // namespace raftarium::e2e
