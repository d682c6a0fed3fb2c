// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/listen_ports.h"

#include "cluster/server/node/start/member_paths.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

class PortList {
public:
    PortList(const node::Config& config, const EdgeServer::Log& log) : m_config(config), m_log(log) {}

    base::Status add(const char* flag, const std::vector<std::string>& urls, bool grpc, const ServedHttp& http) {
        for (const std::string& url : urls) {
            const base::Result<base::Url> address = base::Url::parse(url);
            if (!address)
                return base::Error{base::Errc::invalidArgument, std::string(flag) + ": " + address.error().text};
            EdgePort& port = portOf(flag, url, *address);
            port.grpc = grpc;
            port.routes = http.routes;
            port.policy = http.policy;
            if (!address->isTls()) {
                port.plain = true;
                continue;
            }
            auto context = tlsContext();
            if (!context) return context.error();
            port.tls = *context;
        }
        return {};
    }
    std::vector<EdgePort> take() { return std::move(m_ports); }

private:
    EdgePort& portOf(const char* flag, const std::string& url, const base::Url& address) {
        for (EdgePort& each : m_ports) {
            if (each.flag == flag && each.address.sameAddress(address)) return each;
        }
        EdgePort port;
        port.flag = flag;
        port.url = url;
        port.address = address;
        port.plain = false;
        return m_ports.emplace_back(std::move(port));
    }
    base::Result<std::shared_ptr<tls::ServerContext>> tlsContext() {
        if (m_tls != nullptr) return m_tls;
        // What clients connect to, for a certificate of our own.
        std::vector<std::string> hosts;
        for (const auto* urls : {&m_config.listenClientUrls, &m_config.listenClientHttpUrls,
                                 &m_config.listenMetricsUrls, &m_config.advertiseClientUrls})
            for (const std::string& url : *urls)
                if (const auto address = base::Url::parse(url); address && address->isTls() && !address->isUnix())
                    hosts.push_back(address->host);
        auto made = tls::ServerContext::create(
            m_config.clientTls, node::memberPaths(m_config).data + "/fixtures/client", true, hosts, m_log);
        if (made) m_tls = *made;
        return made;
    }

    const node::Config& m_config;
    const EdgeServer::Log& m_log;
    std::vector<EdgePort> m_ports;
    std::shared_ptr<tls::ServerContext> m_tls;  // one for all ports
};

}  // namespace

base::Result<std::vector<EdgePort>> listenPorts(const node::Config& config, const ServedHttp& clients,
                                                const ServedHttp& metrics, const EdgeServer::Log& log) {
    PortList ports(config, log);
    const bool apart = !config.listenClientHttpUrls.empty();
    const ServedHttp withGrpc = apart ? ServedHttp() : clients;
    if (auto added = ports.add("--listen-client-urls", config.listenClientUrls, true, withGrpc); !added)
        return added.error();
    if (auto added = ports.add("--listen-client-http-urls", config.listenClientHttpUrls, false, clients); !added)
        return added.error();
    if (auto added = ports.add("--listen-metrics-urls", config.listenMetricsUrls, false, metrics); !added)
        return added.error();
    return ports.take();
}

}  // namespace raftarium::rpc
