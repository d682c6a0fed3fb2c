// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/class_server.h"

#include "cluster/server/rpc/edge/edge_server.h"
#include "cluster/web/classroom/class_routes.h"

#include <sys/resource.h>
#include <unistd.h>

namespace raftarium::classroom {

struct ClassServer::Parts {
    static constexpr base::Nanoseconds kTick = 500 * base::kMillisecond;
    static constexpr rpc::EdgeLimits kLimits{.headerTimeout = 5 * base::kSecond,
                                             .idleTimeout = 15 * base::kSecond,
                                             .writeTimeout = 10 * base::kSecond,
                                             .maxConnections = kMaxConnections,
                                             .acceptsHttp2 = false};
    static constexpr rpc::Http1Options kHttp1{
        .maxHeaderBytes = 8 << 10, .maxHeaderLines = 100, .maxBodyBytes = 256, .maxOpenRequests = 2};

    base::Result<base::Url> listen(const ShareOptions& options) {
        constexpr int kOtherPorts = 9;
        const int first = options.port == 0 ? kDefaultPort : options.port,
                  last = first + (options.port == 0 && options.publicUrl.empty() ? kOtherPorts : 0);
        for (base::Url url{"http", options.address, first};; ++url.port) {
            const base::Status opened = server.open(rpc::EdgePort::plainHttp("listen", url, http, policy), {});
            if (opened) return url;
            if (url.port == last)
                return base::sayError(
                    opened.error().code,
                    {RAFTARIUM_TEXT(
                         "Classroom",
                         "Cannot start sharing ({0}). Choose another address, or another port with --share-port."),
                     {opened.error().text}});
        }
    }

    void tick() {
        routes->tick(edge.now());
        timer.start(kTick, [this] { tick(); });
    }

    rpc::EdgeThread edge{"class"};
    rpc::EdgeTimer timer{edge};
    rpc::HttpRoutes http;
    rpc::HttpPolicy policy;
    std::unique_ptr<ClassRoutes> routes;
    rpc::EdgeServer server{edge, nullptr, nullptr, kLimits, kHttp1, nullptr};
};

base::Result<std::unique_ptr<ClassServer>> ClassServer::start(const ShareOptions& options, BallotBox& ballots) {
    auto owned = std::make_unique<Parts>();
    Parts& parts = *owned;
    const auto bound = parts.listen(options);
    if (!bound) return bound.error();
    rpc::raiseFileLimit();

    const std::string code = newClassCode(), root = options.publicUrl.empty() ? bound->text() : options.publicUrl;
    const std::size_t host = root.find("//") + 2;
    parts.policy.hostWhitelist = {options.address, root.substr(host, root.find_first_of(":/", host) - host)};
    if (options.address == ShareOptions().address) parts.policy.hostWhitelist.emplace_back("localhost");
    parts.policy.wrongHostText = "Use the address on the projector.\n请使用投影上显示的地址。";
    parts.routes = std::make_unique<ClassRoutes>(code, root.substr(0, root.find('/', host)), ballots);
    parts.http.add("/", {},
                   [&parts](const rpc::HttpExchangePtr& exchange) { parts.routes->serve(exchange, parts.edge.now()); });
    parts.edge.start();
    parts.server.begin();
    parts.edge.post([&parts] {
        // If requests flood this thread, the window and the nodes still come first.
        constexpr int kNiceness = 5;
        setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), kNiceness);
        parts.tick();
    });
    return std::unique_ptr<ClassServer>(new ClassServer(root + "/" + code, std::move(owned)));
}

ClassServer::ClassServer(std::string url, std::unique_ptr<Parts> parts)
    : m_url(std::move(url)), m_parts(std::move(parts)) {}

ClassServer::~ClassServer() {
    m_parts->edge.runAndWait([this] {
        m_parts->timer.stop();
        m_parts->routes->end();
    });
    m_parts->server.drain(100 * base::kMillisecond);
    m_parts->server.end(0);
    m_parts->edge.stop();
}

void ClassServer::show(Screen screen, Playhead playhead) {
    m_parts->edge.post(
        [this, screen = std::move(screen), playhead]() mutable { m_parts->routes->show(std::move(screen), playhead); });
}

void ClassServer::reveal(RevealedLesson lesson) {
    m_parts->edge.post([this, lesson = std::move(lesson)] { m_parts->routes->reveal(lesson); });
}

void ClassServer::restartStage(std::vector<observe::Event> history) {
    m_parts->edge.post(
        [this, history = std::move(history)]() mutable { m_parts->routes->feed().restart(std::move(history)); });
}

void ClassServer::appendEvents(std::vector<observe::Event> events) {
    m_parts->edge.post(
        [this, events = std::move(events)]() mutable { m_parts->routes->feed().append(std::move(events)); });
}

}  // namespace raftarium::classroom
