// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HTTP requests as their handlers see them, whether they came by HTTP/1.1 or HTTP/2. Texts of errors are those of Go's
// HTTP server, which clients of etcd know.
#pragma once

#include "cluster/server/rpc/call/call.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::rpc {

using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

struct HttpRequest {
    std::string method;   // "GET"
    std::string target;   // "/health?exclude=NOSPACE"; "*" for OPTIONS alone
    std::string host;     // Host or :authority, or of the target if that was a whole URL
    HttpHeaders headers;  // names in lower case
    std::string body;
    std::shared_ptr<const PeerInfo> peer;

    std::string_view path() const;                         // "/health", not decoded
    std::string_view query() const;                        // "exclude=NOSPACE"; empty if there is none
    std::string_view header(std::string_view name) const;  // the first of that name; empty if there is none
    // The values of a parameter of the query, decoded, in order.
    std::vector<std::string> parameter(std::string_view name) const;
};

struct HttpResponse {
    int status = 200;
    HttpHeaders headers;  // names in lower case; without content-length, date and connection
    std::string body;     // not sent for HEAD, but counted

    static HttpResponse text(int status, std::string body);  // text/plain; charset=utf-8
    static HttpResponse json(int status, std::string body);
    // A text that browsers must not take for anything else, with a line break behind it.
    static HttpResponse error(int status, std::string_view text);
};

// One request that waits for its response.
class HttpExchange {
public:
    virtual ~HttpExchange() = default;
    const HttpRequest& request() const { return m_request; }
    // Exactly once, on any thread. It is dropped if the client has left.
    void respond(HttpResponse response);
    // Goes out with the response, whatever the handler answers. Before the handler is called.
    void addHeader(std::string name, std::string value) { m_added.emplace_back(std::move(name), std::move(value)); }

    // --- Edge thread only ---
    // In place of respond(), for a body whose end is not known: `head` goes out at once, without its body, then what
    // write() is given, up to finish(). `taken` runs when the connection has room for the next piece, unless that has
    // been given already.
    void open(HttpResponse head);
    void write(std::string piece, std::function<void()> taken) { sendPiece(std::move(piece), std::move(taken)); }
    void finish() { endPieces(); }
    // `work` runs once, if the client leaves before the response has been sent: at once if he has. The response is
    // still to be given or finished.
    void whenLeft(std::function<void()> work);

protected:
    virtual void send(HttpResponse response) = 0;  // any thread
    // Edge thread.
    virtual void sendHead(HttpResponse head) = 0;
    virtual void sendPiece(std::string piece, std::function<void()> taken) = 0;
    virtual void endPieces() = 0;
    // For the connection: the client has left; all is sent.
    void left();
    void ended() { m_whenLeft = nullptr; }

    HttpRequest m_request;

private:
    HttpHeaders m_added;
    std::function<void()> m_whenLeft;
    bool m_left = false;
};

using HttpExchangePtr = std::shared_ptr<HttpExchange>;

class Protocol;
class ProtocolHost;

// What becomes of a connection after a request that takes it over: `protocol` speaks from then on, beginning with its
// response, and gets all bytes behind the request's header. Without one, `refusal` is the response, and the last one.
struct HttpTakeover {
    HttpTakeover(std::unique_ptr<Protocol> next);
    HttpTakeover(HttpResponse answer);
    HttpTakeover(HttpTakeover&& other) noexcept;
    ~HttpTakeover();

    std::unique_ptr<Protocol> protocol;
    HttpResponse refusal;
};

// Which handler answers which path. The edge thread calls it for every request that is not gRPC.
class HttpRoutes {
public:
    using Handler = std::function<void(HttpExchangePtr)>;
    // `methods` such as {"GET", "HEAD"}, none: all; another method gets 405 with Allow. A path that ends with '/'
    // answers all that begin with it, unless a longer one does. Before the edge starts.
    void add(std::string path, std::vector<std::string> methods, Handler handler);
    void serve(HttpExchangePtr exchange) const;  // 404 if there is none
    // Asked first for every request; what it returns is the response, and no handler runs. Before the edge starts.
    using Gate = std::function<std::optional<HttpResponse>(HttpExchange&)>;
    void setGate(Gate gate) { m_gate = std::move(gate); }

    // Requests of HTTP/1.1 for streams without end, or with bodies too long to be kept. The path is as in add(). The
    // body is not read yet.
    using Takeover = std::function<HttpTakeover(const HttpRequest&, ProtocolHost&)>;
    using Condition = std::function<bool(const HttpRequest&)>;  // narrows a takeover to some requests
    void addTakeover(std::string method, std::string path, Takeover begin, Condition applies = nullptr);
    const Takeover* takeoverFor(const HttpRequest& request) const;  // null: an ordinary request

private:
    struct Route {
        std::string path;
        std::vector<std::string> methods;
        Handler handler;
    };
    struct TakeoverRoute {
        std::string method;
        std::string path;
        Takeover begin;
        Condition applies;
    };
    void dispatch(const HttpExchangePtr& exchange) const;

    std::vector<Route> m_routes;
    std::vector<TakeoverRoute> m_takeovers;
    Gate m_gate;
};

}  // namespace raftarium::rpc
