// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/start_checks.h"

#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"
#include "cluster/server/wire/requests.h"

#include <optional>

namespace raftarium::node {
namespace {

base::Error damage(std::string text) { return {base::Errc::corruption, std::move(text)}; }

std::string at(raft::Term term, raft::Index index) {
    return "(term " + std::to_string(term) + ", index " + std::to_string(index) + ")";
}

raft::Term termOf(const storage::WalContent& content, raft::Index index) {
    if (index < content.snapshot.index || index > content.lastIndex()) return 0;
    if (index == content.snapshot.index) return content.snapshot.term;
    return content.entries[index - content.snapshot.index - 1].term;
}

}  // namespace

std::string howToReplaceMember() {
    return "restore the missing files; or remove this member from its cluster (member remove), delete its directories, "
           "add it again (member add) and start it empty; or, in a single-member cluster, restore a snapshot into a "
           "new directory (snapshot restore)";
}

base::Status checkLogAndSnapshots(base::FileSystem& fs, const MemberPaths& paths, const storage::WalContent& content,
                                  const WhereItEnds& whereItEnds) {
    const raft::Index last = content.lastIndex();
    const auto newest = storage::newestSnapshotFile(fs, paths.snapshots);
    if (!newest) return newest.error();
    if (content.hardState.commit > last) {
        // The entries up to the commit index went when the leader sent a snapshot, and that has gone, too.
        return damage("the log in " + paths.wal + " has commit index " + std::to_string(content.hardState.commit) +
                      ", but its entries end at index " + std::to_string(last) +
                      ", and there is no readable .snap file with a later index in " + paths.snapshots + ": " +
                      howToReplaceMember());
    }
    if (*newest && (*newest)->index > last && !fs.exists(receivedDatabase(paths.snapshots, (*newest)->index))) {
        return damage(paths.snapshots + " has a snapshot file " + at((*newest)->term, (*newest)->index) +
                      ", but the log in " + paths.wal + " ends at index " + std::to_string(last) +
                      ": the end of the log is missing. Nothing was changed. To recover, " + howToReplaceMember() +
                      "\n  " + whereItEnds());
    }
    return {};
}

base::Status checkLogAndStore(const MemberPaths& paths, const storage::WalContent& content, const AppliedIndex& store,
                              const WhereItEnds& whereItEnds) {
    const raft::Index last = content.lastIndex();
    if (store.index > last) {
        if (content.snapshotReceived) return {};
        return damage(
            store.path + " has applied index " + std::to_string(store.index) + ", but the log in " + paths.wal +
            " ends at index " + std::to_string(last) +
            ": entries that this member acknowledged are missing from the log. Nothing was changed. To recover, " +
            howToReplaceMember() +
            (content.snapshot.index == 0 ? ". To discard the missing entries instead, move " + store.path +
                                               " elsewhere; the next start rebuilds the store from the remaining log"
                                         : "") +
            "\n  " + whereItEnds() + " (use 'wal dump' to inspect the log)");
    }
    const raft::Term logged = termOf(content, store.index);
    if (store.index == 0 || store.term == 0 || logged == 0 || logged == store.term) return {};
    return damage(store.path + " has applied entry " + at(store.term, store.index) + ", but the log in " + paths.wal +
                  " has " + at(logged, store.index) +
                  " at that index, so they come from different members or different points in time; " +
                  howToReplaceMember());
}

base::Status checkClusterVersions(const MemberPaths& paths, const Membership& atSnapshot,
                                  const storage::WalContent& content) {
    if (auto status = refuseNewerCluster(atSnapshot.clusterVersion, paths.data); !status) return status;
    // The requests that set it are short: the others need not be decoded.
    constexpr std::size_t kBytesMax = 256;
    wire::RequestDecoder decoder;
    for (const raft::Entry& entry : content.entries) {
        if (entry.index > content.hardState.commit) break;
        if (entry.type != raft::EntryType::normal || entry.data.size() > kBytesMax) continue;
        const wire::DecodedRequest& request = decoder.decode(entry.data.view());
        using Kind = wire::DecodedRequest::Kind;
        std::string_view version;
        if (request.kind == Kind::clusterVersion) version = request.clusterVersion;
        if (request.kind == Kind::v2Put && request.path == kClusterVersionPath) version = request.value;
        if (auto status = refuseNewerCluster(version, paths.data); !status) return status;
    }
    return {};
}

}  // namespace raftarium::node
