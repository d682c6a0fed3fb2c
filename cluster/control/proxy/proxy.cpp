// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/proxy.h"

#include "cluster/common/base/check.h"
#include "cluster/control/proxy/proxy_control.h"
#include "cluster/control/proxy/snapshot_relay.h"
#include "cluster/control/proxy/stream_relay.h"
#include "cluster/server/rpc/admin/admin_server.h"

#include <optional>
#include <utility>

namespace raftarium::proxy {
namespace {

// Nothing blocks at shutdown, so this time is exceeded only if there is a bug.
constexpr base::Nanoseconds kShutdownTimeout = 60 * base::kSecond;
// The rest of the WAL can take many batches.
constexpr base::Nanoseconds kSubscriberGrace = 2 * base::kSecond;

struct PeerEndpoints {
    rpc::EdgePort port;
    std::shared_ptr<tls::ClientContext> clientTls;  // null unless the target uses TLS
};

base::Error flagError(const std::string& flag, const std::string& text) {
    return {base::Errc::invalidArgument, flag + ": " + text};
}

base::Result<PeerEndpoints> peerEndpoints(const ProxyOptions& options, const Proxy::Log& log) {
    const auto listen = base::Url::parse(options.listenUrl);
    if (!listen) return flagError("--listen", listen.error().text);
    const auto target = base::Url::parse(options.targetUrl);
    if (!target) return flagError("--target", target.error().text);
    if (listen->sameAddress(*target)) return flagError("--target", "the address must differ from that of --listen");
    if ((listen->isTls() || target->isTls()) && (options.peerTls.certFile.empty() || options.peerTls.keyFile.empty()))
        return flagError(listen->isTls() ? "--listen" : "--target", "a TLS URL needs --peer-cert and --peer-key");
    PeerEndpoints out;
    out.port.flag = "--listen";
    out.port.url = options.listenUrl;
    out.port.address = *listen;
    out.port.plain = !listen->isTls();
    out.port.grpc = false;
    const char* const tlsFlags = "cannot use --peer-cert, --peer-key and --peer-cacert";
    if (listen->isTls()) {
        auto server = tls::ServerContext::create(options.peerTls, {}, false, {}, log);
        if (!server) return flagError(tlsFlags, server.error().text);
        out.port.tls = std::move(*server);
    }
    if (target->isTls()) {
        auto client = tls::ClientContext::create(options.peerTls, {}, log);
        if (!client) return flagError(tlsFlags, client.error().text);
        out.clientTls = std::move(*client);
    }
    return out;
}

}  // namespace

class Proxy::Parts final : public rpc::TelemetrySource {
public:
    Parts(ProxyOptions options, std::shared_ptr<tls::ClientContext> clientTls, const Log& log)
        : m_options(std::move(options)),
          m_events(m_edge, m_options.node.id),
          m_dialer(std::move(clientTls)),
          m_connections(m_edge, m_dialer),
          m_peerServer(m_edge, nullptr, nullptr, {}, {.maxBodyBytes = kMaxRequestBytes}, log),
          m_admin(*this, log) {
        m_edge.start();
        m_dialer.start();
    }
    ~Parts() override;

    base::Status start(rpc::EdgePort port, const MakeObserver& makeObserver);

    node::TelemetryHub& hub() override { return m_events.hub(); }
    std::uint64_t incarnation() const override { return m_options.node.incarnation; }
    bool requestState(std::function<void(telemetry::Event)> done) override {
        m_edge.post([this, done = std::move(done)] {
            telemetry::FullState current = state();  // the observer may publish events here
            const std::uint64_t sequence = m_events.flush();
            done({base::SystemClock().monotonicNow(), m_options.node.id, sequence, std::move(current)});
        });
        return true;
    }

private:
    base::Status createRelays(const MakeObserver& makeObserver);
    evidence::NodeObserver::Host observerHost();
    telemetry::FullState state() {
        telemetry::FullState state = m_observer->state();
        state.faults = m_router->gate().faults();
        state.held = m_router->gate().heldUpTo(telemetry::kMaxHeldInFullState);
        state.heldIsComplete = state.held.size() < telemetry::kMaxHeldInFullState;
        return state;
    }

    const ProxyOptions m_options;
    rpc::EdgeThread m_edge{"proxy"};
    EventPublisher m_events;
    rpc::Dialer m_dialer;
    rpc::ClientConnections m_connections;
    // These are created on the edge thread.
    std::unique_ptr<evidence::NodeObserver> m_observer;
    std::optional<MessageRouter> m_router;
    std::optional<RelayContext> m_context;
    std::optional<RequestRelay> m_requests;
    std::optional<ProxyControl> m_control;

    rpc::HttpRoutes m_routes;
    const rpc::HttpPolicy m_policy{};
    rpc::EdgeServer m_peerServer;
    rpc::AdminServer m_admin;
};

evidence::NodeObserver::Host Proxy::Parts::observerHost() {
    evidence::NodeObserver::Host host;
    host.post = [this](std::function<void()> task) {
        m_edge.post([this, task = std::move(task)] {
            if (m_observer) task();
        });
    };
    host.publish = [this](telemetry::Event event) { m_events.publish(std::move(event)); };
    host.republishState = [this] {
        // A later subscriber gets the state anyway.
        if (m_observer && m_router && hub().hasSubscriber()) m_events.publish(state(), telemetry::Source::reported);
    };
    return host;
}

base::Status Proxy::Parts::createRelays(const MakeObserver& makeObserver) {
    m_observer = makeObserver(m_options.node, observerHost());
    m_router.emplace(m_edge, m_options, m_events, *m_observer);
    m_context.emplace(RelayContext{m_options, m_connections, *m_router});
    m_requests.emplace(*m_context);
    m_control.emplace(*m_context, *m_requests, m_events);
    addStreamRoutes(m_routes, *m_context);
    addSnapshotRoute(m_routes, *m_context);
    m_requests->addRoutes(m_routes);
    m_control->registerMethods(m_admin.methods());
    return m_router->start();
}

base::Status Proxy::Parts::start(rpc::EdgePort port, const MakeObserver& makeObserver) {
    port.routes = &m_routes;
    port.policy = &m_policy;
    base::Status status = m_peerServer.open(port, {.ownerOnly = m_options.ownerOnly});
    if (status) m_edge.runAndWait([&] { status = createRelays(makeObserver); });
    if (!status) return status;
    m_peerServer.begin();
    // The admin socket comes last, because the supervisor takes it as the sign that the proxy is ready.
    return m_admin.start(m_options.adminSocket);
}

Proxy::Parts::~Parts() {
    RAFTARIUM_CHECK(m_peerServer.end(kShutdownTimeout));
    m_edge.runAndWait([this] {
        if (m_control) m_control->rejectCalls();
        if (m_router) m_router->stop();
        m_connections.end();
        if (m_observer) m_observer->finish();
        m_events.flush();
    });
    m_dialer.stop();
    if (m_control) m_control->stopTransfers();
    RAFTARIUM_CHECK(m_admin.end(kShutdownTimeout, kSubscriberGrace));
    m_edge.runAndWait([this] { m_observer.reset(); });
    m_edge.stop();
}

base::Result<std::unique_ptr<Proxy>> Proxy::start(ProxyOptions options, const MakeObserver& makeObserver, Log log) {
    auto endpoints = peerEndpoints(options, log);
    if (!endpoints) return endpoints.error();
    options.node.incarnation = static_cast<std::uint64_t>(base::SystemClock().wallNow());
    auto parts = std::make_unique<Parts>(std::move(options), endpoints->clientTls, log);
    if (base::Status started = parts->start(endpoints->port, makeObserver); !started) return started.error();
    return std::unique_ptr<Proxy>(new Proxy(std::move(parts)));
}

Proxy::Proxy(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}
Proxy::~Proxy() = default;

}  // namespace raftarium::proxy
