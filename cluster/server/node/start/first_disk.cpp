// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/first_disk.h"

#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/node/start/adoption.h"
#include "cluster/server/storage/backend/lmdb_backend.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"
#include "cluster/server/storage/wal/wal.h"

namespace raftarium::node {

base::Status writeFirstDisk(base::FileSystem& fs, const Config& config, const FirstDisk& disk) {
    const MemberPaths paths = memberPaths(config);
    if (fs.exists(parentOf(paths.snapshots)))
        return base::Error{base::Errc::exists, paths.data + " already has a member's data"};
    if (auto made = fs.createDirectories(paths.snapshots); !made) return made;

    raft::Snapshot snapshot;
    for (const auto& [id, member] : disk.membership.members) snapshot.metadata.confState.voters.push_back(id);
    snapshot.data = base::Bytes(membershipToV2Json(disk.membership));
    const auto backend = storage::openLmdbBackend(paths.backend, {});
    if (!backend) return backend.error();
    replaceStoredMembers(**backend, disk.membership);
    (*backend)->put(mvcc::Bucket::cluster, "clusterVersion", disk.membership.clusterVersion);
    (*backend)->put(mvcc::Bucket::meta, "confState", confStateToJson(snapshot.metadata.confState));
    if (auto committed = (*backend)->commit(); !committed) return committed;
    if (auto saved = storage::saveSnapshotFile(fs, paths.snapshots, snapshot); !saved) return saved;

    const auto wal =
        storage::Wal::create(fs, paths.wal, {disk.nodeId, disk.membership.clusterId}, {config.walSegmentBytes, true});
    if (!wal) return wal.error();
    (*wal)->append(disk.entries, disk.state);
    if (auto flushed = (*wal)->flush(true); !flushed) return flushed.error();
    if (auto closed = (*wal)->close(); !closed) return closed;
    if (auto synced = fs.syncDirectory(paths.data); !synced) return synced;
    return fs.syncDirectory(parentOf(paths.data));
}

base::Status checkFirstMembership(const Config& config, const MemberPaths& paths, const Membership& atSnapshot,
                                  const storage::WalContent& content) {
    if (config.memberClientUrls.empty() || !atSnapshot.members.empty() || content.entries.empty() ||
        content.entries.front().type != raft::EntryType::normal)
        return {};
    return base::Error{base::Errc::corruption, "the list of the first members is missing or damaged: copy " +
                                                   storage::snapshotFileName(0, 0) + " from another member into " +
                                                   paths.snapshots};
}

}  // namespace raftarium::node
