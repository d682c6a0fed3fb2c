// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The other end of an Http1Session, without a socket: bytes in, bytes out.
#pragma once

#include "cluster/server/rpc/edge/http1_session.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::test {

// Routes that say what reached them. /later keeps its exchanges until the test answers them.
struct HttpRoutesForTests {
    HttpRoutesForTests() {
        routes.add("/hello", {"GET", "HEAD"}, [](const rpc::HttpExchangePtr& exchange) {
            exchange->respond(rpc::HttpResponse::text(200, "hello"));
        });
        routes.add("/echo", {"POST"}, [](const rpc::HttpExchangePtr& exchange) {
            exchange->respond(rpc::HttpResponse::text(200, exchange->request().body));
        });
        routes.add("/files/", {}, [](const rpc::HttpExchangePtr& exchange) {
            exchange->respond(rpc::HttpResponse::text(200, exchange->request().target));
        });
        routes.add("/later", {"GET"}, [this](const rpc::HttpExchangePtr& exchange) { later.push_back(exchange); });
    }
    rpc::HttpRoutes routes;
    std::vector<rpc::HttpExchangePtr> later;
};

class HttpHostForTests final : public rpc::ProtocolHost {
public:
    explicit HttpHostForTests(rpc::EdgeThread& edge, bool tls = false) : m_edge(edge) {
        auto peer = std::make_shared<rpc::PeerInfo>();
        peer->address = "127.0.0.1:40000";
        peer->tls = tls;
        m_peer = std::move(peer);
    }
    void changed() override { ++changes; }
    rpc::EdgeThread& edge() override { return m_edge; }
    const std::shared_ptr<const rpc::PeerInfo>& peer() const override { return m_peer; }
    int changes = 0;

private:
    rpc::EdgeThread& m_edge;
    std::shared_ptr<const rpc::PeerInfo> m_peer;
};

// All that the session has to say now.
inline std::string takeOutput(rpc::Protocol& session, std::size_t atMost = 1 << 20) {
    std::string out;
    while (true) {
        const std::size_t before = out.size();
        session.produce(out, atMost);
        if (out.size() == before) return out;
    }
}

// Without the lines that tell the time.
inline std::string withoutDates(std::string text) {
    for (std::size_t at = text.find("Date: "); at != std::string::npos; at = text.find("Date: ", at))
        text.erase(at, text.find("\r\n", at) + 2 - at);
    return text;
}

}  // namespace raftarium::test
