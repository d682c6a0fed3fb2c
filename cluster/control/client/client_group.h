// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ClientGroup is shared by all clients in this process that talk to one remote cluster. Clients belong to a group if
// their credentials set maxRequestsPerSecond. They treat the cluster as one that is in production:
// - They share the rate limit, and they share each user's token, because etcd writes a log entry for every login.
// - They check each new connection's cluster ID before they send a password, a token or any other request.
// - They read large ranges in pages, and they back off further after a failure.
// - If they are read-only, they also reject the reads that etcd passes through its log (read_only_internal.h).
#pragma once

#include "cluster/control/client/credentials.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>
#include <utility>

namespace raftarium::client {

struct AuthToken;  // see session_internal.h

// All methods are thread-safe.
class ClientGroup {
public:
    // Starts a new group. Clients that are created later for one of these endpoints join it.
    static std::shared_ptr<ClientGroup> create(const Servers& servers);
    // Returns the newest group with one of these endpoints, or a new group. Returns null if there is no rate limit.
    static std::shared_ptr<ClientGroup> of(const Servers& servers);

    void addEndpoint(const std::string& url);

    void expectCluster(std::uint64_t id) { m_clusterId = id; }
    std::uint64_t clusterId() const { return m_clusterId; }  // 0 if any cluster is accepted
    // Some responses have no cluster ID, which is 0 here.
    bool isOtherCluster(std::uint64_t id) const { return id != 0 && m_clusterId != 0 && id != m_clusterId; }

    // etcd's gRPC proxy serves serializable reads from a cache that misses other clients' writes, so the group avoids
    // them.
    void markBehindProxy() { m_behindProxy = true; }
    bool isBehindProxy() const { return m_behindProxy; }

    // Waits until the next request may be sent, or until `stop` is set. Requests are evenly spaced.
    void awaitTurn(const std::stop_token& stop = {});
    int requestsPerSecond() const { return m_requestsPerSecond; }

    // Returns the token that the group already has for this login, or else keeps and returns `fresh`.
    std::shared_ptr<AuthToken> shareToken(const Credentials& credentials, std::shared_ptr<AuthToken> fresh);

private:
    explicit ClientGroup(const Servers& servers);
    static std::shared_ptr<ClientGroup> open(const Servers& servers, bool reuse);
    bool hasEndpoint(const std::string& url) const;

    const int m_requestsPerSecond;
    std::atomic<std::uint64_t> m_clusterId = 0;
    std::atomic<bool> m_behindProxy = false;
    mutable std::mutex m_mutex;
    std::set<std::string> m_addresses;
    std::chrono::steady_clock::time_point m_nextTurn;
    std::map<std::pair<std::string, std::string>, std::shared_ptr<AuthToken>> m_tokens;  // by user and password
};

}  // namespace raftarium::client
