// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/initial_check.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/store_scanner.h"
#include "cluster/server/rpc/peers/bootstrap_client.h"
#include "cluster/server/rpc/peers/peer_headers.h"
#include "cluster/server/rpc/peers/peer_port.h"
#include "cluster/server/rpc/peers/store_hash_response.h"

#include <future>
#include <optional>
#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kInitialHashTimeout = 7 * base::kSecond;

// Uses the first of the member's URLs that responds.
base::Result<StoreHash> hashOf(BootstrapClient& client, const node::Member& member, std::uint64_t cluster,
                               std::int64_t revision) {
    base::Result<StoreHash> hash = base::Error{base::Errc::unavailable, "it has no peer URL"};
    const HttpHeaders headers = {{std::string(kClusterIdHeader), base::hexId(cluster)},
                                 {"Content-Type", "application/json"}};
    for (const std::string& url : member.peerUrls) {
        hash =
            parseStoreHash(client.get(url, kStoreHashPath, kInitialHashTimeout, headers, storeHashRequest(revision)));
        if (hash) break;
    }
    return hash;
}

}  // namespace

base::Status checkStoreWithOthers(const node::Config& config, node::Node& node) {
    const auto read = mvcc::StoreScanner::of(node).hashKv(0);
    if (!read) return read.error();
    const mvcc::HashKvResult own = *read;
    const auto tls = peerTls(config, [](const std::string&) {});
    if (!tls) return tls.error();
    BootstrapClient client(config, tls->client);
    const node::Membership known = node.membership();
    std::vector<std::pair<node::Member, std::future<base::Result<StoreHash>>>> answers;
    for (const auto& [id, member] : known.members) {
        if (id == node.status().nodeId) continue;
        answers.emplace_back(member, std::async(std::launch::async, [&client, &known, &own, peer = member] {
                                 return hashOf(client, peer, known.clusterId, own.revision);
                             }));
    }
    std::string different;
    for (auto& [member, answer] : answers) {
        const std::string name = (member.name.empty() ? "" : member.name + " ") + "(" + base::hexId(member.id) + ")";
        const base::Result<StoreHash> other = answer.get();
        if (!other)
            node.warn("skipped the store hash comparison with member " + name + ": " + other.error().text);
        else if (other->compactRevision == own.compactRevision && other->hash != own.hash)
            different += (different.empty() ? "" : ", ") + name;
    }
    if (different.empty()) return {};
    return base::Error{base::Errc::corruption,
                       "--experimental-initial-corrupt-check: at revision " + std::to_string(own.revision) +
                           ", this member's store differs from the store of " + different +
                           "; refusing to start. Run 'etcdctl endpoint hashkv --cluster' to see the hashes of the "
                           "running members. If this member differs from all of them, remove it (member remove " +
                           base::hexId(node.status().nodeId) +
                           "), move its data directory aside, add it again (member add) and start it with "
                           "--initial-cluster-state=existing"};
}

}  // namespace raftarium::rpc
