// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/vnc/gateway.h"

#include "cluster/common/tls/random_text.h"
#include "cluster/server/rpc/edge/edge_server.h"
#include "cluster/web/vnc/relay.h"

#include <openssl/crypto.h>

namespace raftarium::vnc {
namespace {

using rpc::HttpResponse;

constexpr rpc::EdgeLimits kLimits{.headerTimeout = 10 * base::kSecond,
                                  .idleTimeout = 30 * base::kSecond,
                                  .maxConnections = 100,
                                  .acceptsHttp2 = false};
// Browsers send the cookies of every other program on localhost, so the header can be long.
constexpr rpc::Http1Options kHttp1{.maxHeaderBytes = 64 << 10, .maxHeaderLines = 100, .maxBodyBytes = 0};

constexpr const char* kWrongToken =
    "This address has no valid token. Open the whole address that Raftarium printed in the terminal. It changes each "
    "time Raftarium starts.\n"
    "此地址没有有效的令牌。请打开 Raftarium 在终端中输出的完整地址。每次启动 Raftarium，地址都会改变。";
constexpr const char* kWrongHost =
    "Raftarium does not accept this host name. Open the address that it printed in the terminal.\n"
    "Raftarium 不接受此主机名。请打开它在终端中输出的地址。";

std::optional<HttpResponse> rejectOtherOrigin(const rpc::HttpRequest& request) {
    if (!rpc::isCrossOrigin(request)) return std::nullopt;
    return HttpResponse::error(403, "Requests from other pages are not allowed.");
}

control::Fd connectTo(const std::string& path) {
    const auto address = rpc::SocketAddress::ofPath(path);
    control::Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (!address || !socket || ::connect(socket.get(), address->get(), address->length) != 0) return {};
    return socket;
}

}  // namespace

struct Gateway::Parts {
    base::Status listen(int port) {
        const base::Url url{"http", options.address, port};
        return server.open(rpc::EdgePort::plainHttp("--browser", url, routes, policy), {});
    }

    std::optional<HttpResponse> rejectToken(const rpc::HttpRequest& request) const {
        const std::vector<std::string> given = request.parameter("token");
        if (given.size() == 1 && given[0].size() == token.size() &&
            CRYPTO_memcmp(given[0].data(), token.data(), token.size()) == 0)
            return std::nullopt;
        return HttpResponse::error(403, kWrongToken);
    }

    HttpResponse serveFile(const rpc::HttpRequest& request) const {
        if (auto rejection = rejectOtherOrigin(request)) return *rejection;
        const auto file = options.files.find(std::string(request.path()));
        if (file == options.files.end()) return HttpResponse::error(404, "Not Found");
        // The files are public code. A module cannot pass the token to its imports, and a reloaded page has none in its
        // address. "/" checks the token only to explain a wrong address; it is the WebSocket that gives access.
        if (auto rejection = file->first == "/" ? rejectToken(request) : std::nullopt) return *rejection;
        const bool isScript = file->first.ends_with(".js");
        // In the page's frame, Firefox does not count the WebSocket as 'self'.
        return {200,
                {{"content-type", isScript ? "text/javascript; charset=utf-8" : "text/html; charset=utf-8"},
                 {"cache-control", "no-store"},
                 {"x-content-type-options", "nosniff"},
                 {"referrer-policy", "no-referrer"},
                 {"content-security-policy",
                  "default-src 'self'; connect-src ws:; img-src data:; style-src 'unsafe-inline'; "
                  "frame-ancestors 'none'"}},
                file->second};
    }

    rpc::HttpTakeover openRelay(const rpc::HttpRequest& request, rpc::ProtocolHost& host) {
        if (auto rejection = rejectOtherOrigin(request)) return *rejection;
        if (auto rejection = rpc::rejectWebSocket(policy, request)) return *rejection;
        if (auto rejection = rejectToken(request)) return *rejection;
        control::Fd socket = connectTo(options.vncSocket);
        if (!socket) return HttpResponse::error(503, "The VNC server is not running.");
        const auto forget = [this](const Relay& destroyed) {
            if (relay != &destroyed) return;
            relay = nullptr;
            if (options.disconnected) options.disconnected();
        };
        auto opened = std::make_unique<Relay>(host, request.headers, std::move(socket),
                                              Relay::Callbacks{options.textReceived, forget});
        // Two pages would keep resizing the display for each other.
        if (Relay* previous = opened->closed() ? nullptr : std::exchange(relay, opened.get())) {
            previous->sendText(R"({"replaced":true})");
            previous->close();
        }
        return {std::move(opened)};
    }

    GatewayOptions options;
    const std::string token = tls::randomToken();
    Relay* relay = nullptr;
    rpc::EdgeThread edge{"browser"};
    rpc::HttpRoutes routes;
    rpc::HttpPolicy policy;
    rpc::EdgeServer server{edge, nullptr, nullptr, kLimits, kHttp1, nullptr};
};

base::Result<std::unique_ptr<Gateway>> Gateway::start(GatewayOptions options) {
    auto owned = std::make_unique<Parts>();
    Parts& parts = *owned;
    parts.options = std::move(options);
    if (!rpc::SocketAddress::ofIp(parts.options.address, 0))
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Browser", "--listen {0}: expected an IP address of this computer"),
                               {parts.options.address}});
    base::Status listening = parts.listen(parts.options.port.value_or(kDefaultPort));
    if (!listening && !parts.options.port) listening = parts.listen(0);
    if (!listening)
        return base::sayError(listening.error().code,
                              {RAFTARIUM_TEXT("Browser", "{0}. Choose another port with --port, or check --listen."),
                               {listening.error().text}});

    parts.policy.hostWhitelist = parts.options.otherHosts;
    parts.policy.hostWhitelist.insert(parts.policy.hostWhitelist.end(), {"127.0.0.1", "::1", "localhost"});
    if (!parts.server.address().isAny()) parts.policy.hostWhitelist.push_back(parts.server.address().ip());
    parts.policy.wrongHostText = kWrongHost;
    parts.routes.add("/", {"GET", "HEAD"}, [&parts](const rpc::HttpExchangePtr& exchange) {
        exchange->respond(parts.serveFile(exchange->request()));
    });
    parts.routes.addTakeover("GET", "/websocket", [&parts](const rpc::HttpRequest& request, rpc::ProtocolHost& host) {
        return parts.openRelay(request, host);
    });
    parts.edge.start();
    parts.server.begin();
    return std::unique_ptr<Gateway>(new Gateway(std::move(owned)));
}

Gateway::Gateway(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}

Gateway::~Gateway() {
    sendText(R"({"stopped":true})");
    // Closing before the browser has read this would reset the connection, so each one gets its whole time to linger.
    m_parts->server.drain(2 * base::kSecond);
    m_parts->server.end(0);
    m_parts->edge.stop();
}

int Gateway::port() const { return m_parts->server.address().port(); }

std::string Gateway::url() const {
    const rpc::SocketAddress& address = m_parts->server.address();
    return base::Url{"http", address.isAny() ? "127.0.0.1" : address.ip(), port()}.text() + "/?token=" + m_parts->token;
}

void Gateway::sendText(std::string text) {
    m_parts->edge.post([this, text = std::move(text)] {
        if (m_parts->relay != nullptr) m_parts->relay->sendText(text);
    });
}

}  // namespace raftarium::vnc
