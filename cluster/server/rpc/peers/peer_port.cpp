// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/peer_port.h"

#include "cluster/common/base/url.h"
#include "cluster/server/node/config/peer_port_flags.h"
#include "cluster/server/node/start/member_paths.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kMessageBytesMax = 64 << 20;  // of a message in a request by itself

Http1Options peerHttpOptions(const node::Config& config) {
    Http1Options options;
    options.maxBodyBytes = std::max<std::size_t>(kMessageBytesMax, 2 * config.maxRequestBytes);
    return options;
}

// What others connect to, for a certificate of our own.
std::vector<std::string> peerHosts(const node::Config& config) {
    std::vector<std::string> out;
    for (const auto* urls : {&config.listenPeerUrls, &config.initialAdvertisePeerUrls})
        for (const std::string& url : *urls)
            if (const auto address = base::Url::parse(url); address && address->isTls() && !address->isUnix())
                out.push_back(address->host);
    return out;
}

}  // namespace

base::Result<PeerTls> peerTls(const node::Config& config, const EdgeServer::Log& log) {
    if (!node::usesPeerTls(config)) return PeerTls();
    const std::string directory = node::memberPaths(config).data + "/fixtures/peer";
    PeerTls out;
    auto server = tls::ServerContext::create(config.peerTls, directory, true, peerHosts(config),
                                             [log](const std::string& line) { log(node::withPeerFlags(line)); });
    if (!server) return node::withPeerFlags(server.error());
    out.server = std::move(*server);
    tls::Settings calling = config.peerTls;
    if (!config.peerClientCertFile.empty()) {
        calling.certFile = config.peerClientCertFile;
        calling.keyFile = config.peerClientKeyFile;
    }
    auto client = tls::ClientContext::create(calling, directory,
                                             [log](const std::string& line) { log(node::withPeerFlags(line)); });
    if (!client) return node::withPeerFlags(client.error());
    out.client = std::move(*client);
    return out;
}

base::Status checkPeerTls(const node::Config& config) {
    if (!node::usesPeerTls(config)) return {};
    const base::Status usable = tls::ServerContext::check(config.peerTls);
    return usable ? usable : base::Status(node::withPeerFlags(usable.error()));
}

base::Status PeerPort::start(const ClientPort::Calls& clients) {
    const node::Config& config = m_context.config();
    auto tls = peerTls(config, m_log);
    if (!tls) return tls.error();
    m_routes.addTo(m_httpRoutes);
    m_server.emplace(m_edge, clients.methods, clients.figures, clients.limits, peerHttpOptions(config),
                     [log = m_log](const std::string& line) { log(node::withPeerFlags(line)); });
    for (const std::string& url : config.listenPeerUrls) {
        const auto address = base::Url::parse(url);
        if (!address) return base::Error{base::Errc::invalidArgument, "--listen-peer-urls: " + address.error().text};
        EdgePort port;
        port.flag = "--listen-peer-urls";
        port.url = url;
        port.address = *address;
        port.plain = !address->isTls();
        if (address->isTls()) port.tls = tls->server;
        port.certifiedAddresses = config.peersAreWhereCertified;
        port.grpc = config.peerClientApi;
        port.routes = &m_httpRoutes;
        port.policy = &m_policy;
        if (auto opened = m_server->open(port, {config.socketReusePort, config.socketReuseAddress, config.ownerOnly});
            !opened)
            return opened;
    }
    m_transport.start(m_context.node(), m_edge, tls->client, config.initialAdvertisePeerUrls);
    m_server->begin();
    m_edge.runAndWait([this] { m_checks.start(); });
    return {};
}

bool PeerPort::end(base::Nanoseconds within) {
    m_edge.runAndWait([this] { m_checks.end(); });
    m_checks.stopWork();
    m_transport.stop();
    m_routes.stop();
    return !m_server || m_server->end(within);
}

}  // namespace raftarium::rpc
