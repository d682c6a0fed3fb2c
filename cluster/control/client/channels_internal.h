// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// gRPC channels to the members of a cluster, and gRPC's statuses as errors. Internal to this layer.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"
#include "cluster/control/client/session_internal.h"

#include <grpcpp/channel.h>
#include <grpcpp/support/status.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

namespace grpc {
class ChannelCredentials;
}

namespace raftarium::client {

// Whether a connection with open calls sends pings to its server. With pings, a connection to a frozen or unreachable
// server ends after about eleven seconds. Without them, its streams would stay silent for ever.
enum class Probe : std::uint8_t { no, yes };

inline constexpr std::int64_t kDialTimeoutMs = 2000;  // where nobody says another one

// True if the channel is or becomes connected before `deadline`; false as soon as an attempt to connect fails.
bool awaitConnected(grpc::Channel& channel, std::chrono::system_clock::time_point deadline,
                    const std::stop_token& stop = {});

// Keeps the server's text. If there is none, `where` names the endpoint.
base::Error errorOf(const grpc::Status& status, const std::string& where);

// The error for a server that belongs to another cluster than the one that its ClientGroup expects.
base::Error otherClusterError(const std::string& where);

struct Endpoint {
    std::string target;                      // as gRPC names it: "127.0.0.1:2379", "unix:/path"
    std::shared_ptr<const Credentials> tls;  // null: without TLS
    std::shared_ptr<grpc::Channel> channel;
};

// Opens channels with some credentials. Connections that are made later use what the files hold by then. Any thread.
class Dialer {
public:
    static base::Result<Dialer> create(const Credentials& credentials);

    // Does not wait for the connection. It reconnects within a quarter of a second after the server comes back. Answers
    // may have any size, as in etcd's client. `address`: see ClientOptions::endpoints; the error names it.
    // `dialTimeoutMs`: how long the caller will wait for a connection; a way that takes nearly as long still leads
    // there.
    base::Result<Endpoint> dial(const std::string& address, Probe probe = Probe::no,
                                std::int64_t dialTimeoutMs = kDialTimeoutMs) const;

private:
    std::shared_ptr<const Credentials> m_credentials;
    std::shared_ptr<grpc::ChannelCredentials> m_secure;
    bool m_secureByDefault = false;  // where an address has no scheme
};

// Why an endpoint that is not connected cannot be reached: "connection refused", "its certificate is not trusted ...".
// Takes up to two seconds.
std::string whyUnreachable(const Endpoint& endpoint);

// Endpoints that are tried in turn, beginning with the one that answered last. Any thread.
class Endpoints {
public:
    // With an invalid address, or files that cannot be used, every choose() fails and says which and why.
    explicit Endpoints(const Servers& servers, Probe probe = Probe::no, std::int64_t dialTimeoutMs = kDialTimeoutMs);

    // An endpoint that is connected, or becomes so within `timeoutMs`. Endpoints that are ready come first. If `stop`
    // is given and becomes true, the wait ends early. In a ClientGroup, servers of other clusters are skipped.
    base::Result<const Endpoint*> choose(std::int64_t timeoutMs, const std::stop_token& stop = {});
    std::size_t size() const { return m_endpoints.size(); }
    // This endpoint did not answer, or its connection broke: the next choice begins behind it.
    void avoid(const Endpoint* endpoint);
    // Who asks them.
    Session& session() { return m_session; }
    const ClientGroup* group() const { return m_group.get(); }  // null without a rate limit

private:
    // What is known about the server on an endpoint's current connection.
    enum class Server : std::uint8_t { unchecked, ownCluster, otherCluster };

    base::Error nobody() const;
    std::string whyUnusable(std::size_t index) const;
    bool isOwnCluster(std::size_t index, std::int64_t timeoutMs, const std::stop_token& stop);

    const std::shared_ptr<ClientGroup> m_group;
    Session m_session;
    std::vector<Endpoint> m_endpoints;
    std::vector<std::atomic<Server>> m_servers;  // one for each endpoint
    std::atomic<std::size_t> m_preferred = 0;
    std::string m_bad;
};

}  // namespace raftarium::client
