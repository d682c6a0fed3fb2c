// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/engine.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/other_users.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/fd.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/tls_files.h"

#include <absl/strings/str_join.h>

#include <cstring>
#include <sys/socket.h>
#include <sys/un.h>

namespace raftarium::control {
namespace {

constexpr std::int64_t kAnswerWithinMs = 500;

std::string flag(const char* name, const std::string& value) { return std::string("--") + name + "=" + value; }
std::string flag(const char* name, bool value) { return flag(name, std::string(value ? "true" : "false")); }

// The peer port of a learner in a remote cluster must be reachable from elsewhere.
void addOwnerOnly(const ClusterSpec& spec, std::vector<std::string>& out) {
    if (!spec.joined && !base::allowsOtherUsers()) out.emplace_back("--owner-only");
}

// Members know each other by certificates of an authority that issues to them alone: a client's opens no peer port.
void addPeerTls(const ClusterSpec& spec, const NodeSpec& node, std::vector<std::string>& out) {
    if (!node.peerTls) return;
    const tls::CertificateFiles own = spec.joined ? spec.joined->peerFiles : peerFiles(spec.directory, node.name);
    const std::string authority = spec.joined ? spec.joined->peerCaFile : peerCaFiles(spec.directory).certFile;
    out.push_back(flag("peer-cert-file", own.certFile));
    out.push_back(flag("peer-key-file", own.keyFile));
    if (authority.empty()) return;
    out.push_back(flag("peer-trusted-ca-file", authority));
    out.push_back(flag("peer-client-cert-auth", true));
}

std::string urlBehindProxy(const NodeSpec& node) {
    return std::string(node.peerTls ? "https://" : "http://") + kEtcdPeerHost + ":" + std::to_string(node.peerPort);
}

std::vector<std::string> commonArguments(const ClusterSpec& spec, const NodeSpec& node,
                                         const std::string& listenPeerUrl) {
    std::vector<std::string> members;
    for (const NodeSpec& member : spec.nodes) {
        members.push_back(member.name + "=" + member.knownPeerUrl());
        for (std::size_t i = 1; i < member.peerUrls.size(); ++i)
            members.push_back(member.name + "=" + member.peerUrls[i]);
    }
    const PaceSpec pace = etcdPace(spec.timing);
    std::vector<std::string> out{flag("name", node.name),
                                 flag("data-dir", node.dataDir),
                                 flag("listen-client-urls", node.clientUrl()),
                                 flag("advertise-client-urls", node.clientUrl()),
                                 flag("listen-peer-urls", listenPeerUrl),
                                 flag("initial-advertise-peer-urls", node.knownPeerUrl()),
                                 flag("initial-cluster", absl::StrJoin(members, ",")),
                                 flag("initial-cluster-state", std::string(spec.reconfigured ? "existing" : "new")),
                                 flag("initial-cluster-token", spec.token),
                                 flag("heartbeat-interval", std::to_string(pace.heartbeatMs)),
                                 flag("election-timeout", std::to_string(pace.electionMs)),
                                 flag("pre-vote", spec.preVote)};
    if (spec.quotaBytes != 0) out.push_back(flag("quota-backend-bytes", std::to_string(spec.quotaBytes)));
    if (spec.snapshotCount != 0) out.push_back(flag("snapshot-count", std::to_string(spec.snapshotCount)));
    if (spec.corruptCheckMs != 0)
        out.push_back(flag("experimental-corrupt-check-time", std::to_string(spec.corruptCheckMs) + "ms"));
    addPeerTls(spec, node, out);
    if (spec.tls == ClientTls::off) return out;
    const tls::CertificateFiles own = memberFiles(spec.directory, node.name);
    out.push_back(flag("cert-file", own.certFile));
    out.push_back(flag("key-file", own.keyFile));
    // Alone, --trusted-ca-file would make etcd ask clients for certificates, too.
    if (spec.tls == ClientTls::mutual) {
        out.push_back(flag("trusted-ca-file", caFiles(spec.directory).certFile));
        out.push_back(flag("client-cert-auth", true));
    }
    return out;
}

std::vector<std::string> etcdArguments(const ClusterSpec& spec, const NodeSpec& node) {
    return commonArguments(spec, node, urlBehindProxy(node));
}

std::vector<std::string> ownArguments(const ClusterSpec& spec, const NodeSpec& node) {
    std::vector<std::string> out = commonArguments(spec, node, node.peerUrl());
    for (std::string& more : std::vector<std::string>{
             flag("check-quorum", spec.checkQuorum), flag("wal-segment-bytes", std::to_string(kLocalWalSegmentBytes)),
             flag("admin-socket", node.adminSocket), flag("exit-with-parent", true)})
        out.push_back(std::move(more));
    addOwnerOnly(spec, out);
    // The peer port must not offer a way around a private client socket.
    if (!node.clientUrls.empty()) out.push_back(flag("client-api-on-peer-port", false));
    // The cluster of others may have turned this check off: its certificates need not fit.
    if (spec.joined) out.push_back(flag("experimental-peer-skip-client-san-verification", true));
    // A member that exceeds its own quota raises NOSPACE, which would stop all writes to the remote cluster.
    if (spec.joined) out.push_back(flag("quota-backend-bytes", std::string("-1")));
    if (spec.snapshotCount != 0) out.push_back(flag("snapshot-catchup-entries", std::to_string(spec.snapshotCount)));
    if (spec.lacksRule()) out.push_back(flag("missing-rule", spec.missingRule));
    if (!spec.logs.empty()) {
        const auto addUrl = [](std::string* list, const NodeSpec& member) {
            *list += member.name + "=" + member.clientUrl();
        };
        out.push_back(flag("member-client-urls", absl::StrJoin(spec.nodes, ",", addUrl)));
        // This keeps out a member that is started by hand, which would not learn the first members from the log.
        if (spec.instance.empty()) out.push_back(flag("instance-token", std::string("given-logs")));
    }
    if (spec.instance.empty()) return out;
    std::vector<std::string> addresses;
    for (const NodeSpec& member : spec.nodes)
        if (member.knownPeerPort != 0) addresses.push_back(member.knownPeerUrl() + "=" + member.peerUrl());
    if (!addresses.empty()) out.push_back(flag("peer-addresses", absl::StrJoin(addresses, ",")));
    out.push_back(flag("instance-token", spec.instance));
    return out;
}

bool servesAdminSocket(const NodeSpec& node, const client::Credentials&) { return listensOnAdminSocket(node); }

// An etcd opens its client port when it has joined its cluster.
bool answersClients(const NodeSpec& node, const client::Credentials& credentials) {
    client::ClientOptions options;
    options.credentials = credentials;
    options.endpoints = {node.clientUrl()};
    options.dialTimeoutMs = options.requestTimeoutMs = kAnswerWithinMs;
    const auto status = client::EtcdClient::create(options)->status();
    return status.ok() || client::wantsUser(status.error());
}

constexpr Engine kEngines[] = {{EngineKind::raftarium, "raftarium", "raftarium-node", ownArguments, servesAdminSocket},
                               {EngineKind::etcd, "etcd", "etcd", etcdArguments, answersClients},
                               {EngineKind::foreign, "foreign", "", nullptr, answersClients}};

}  // namespace

const Engine& engineOf(EngineKind kind) {
    for (const Engine& engine : kEngines)
        if (engine.kind == kind) return engine;
    return kEngines[0];
}

std::optional<EngineKind> engineKind(std::string_view name) {
    for (const Engine& engine : kEngines)
        if (name == engine.name) return engine.kind;
    return std::nullopt;
}

std::vector<std::string> proxyArguments(const ClusterSpec& spec, const NodeSpec& node) {
    const PaceSpec pace = etcdPace(spec.timing);
    std::vector<std::string> out{"proxy",
                                 flag("name", node.name),
                                 flag("id", base::hexId(node.id)),
                                 flag("listen", node.peerUrl()),
                                 flag("target", urlBehindProxy(node)),
                                 flag("admin-socket", node.adminSocket),
                                 flag("data-dir", node.dataDir),
                                 flag("client-url", node.clientUrl()),
                                 flag("heartbeat-ms", std::to_string(pace.heartbeatMs)),
                                 flag("election-ms", std::to_string(pace.electionMs)),
                                 flag("pre-vote", spec.preVote),
                                 "--exit-with-parent"};
    addOwnerOnly(spec, out);
    const auto addFile = [&out](const char* name, const std::string& file) {
        if (!file.empty()) out.push_back(flag(name, file));
    };
    const client::Credentials credentials = spec.credentials();
    addFile("cacert", credentials.caFile);
    addFile("cert", credentials.certFile);
    addFile("key", credentials.keyFile);
    if (!node.peerTls) return out;
    const tls::CertificateFiles own = peerFiles(spec.directory, node.name);
    addFile("peer-cert", own.certFile);
    addFile("peer-key", own.keyFile);
    addFile("peer-cacert", peerCaFiles(spec.directory).certFile);
    return out;
}

// Asked before gRPC is: its channels wait a second after a refused connection.
bool listensOnAdminSocket(const NodeSpec& node) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (node.adminSocket.size() >= sizeof address.sun_path) return false;
    std::memcpy(address.sun_path, node.adminSocket.c_str(), node.adminSocket.size() + 1);
    const Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    return socket && ::connect(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

}  // namespace raftarium::control
