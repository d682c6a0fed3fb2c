// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One HTTP request without a connection, whose response the test waits for.
#pragma once

#include "cluster/server/rpc/edge/http_exchange.h"

#include <chrono>
#include <future>
#include <string>

namespace raftarium::test {

class HttpExchangeForTests final : public rpc::HttpExchange {
public:
    HttpExchangeForTests(std::string method, std::string target, bool tls = false) {
        m_request.method = std::move(method);
        m_request.target = std::move(target);
        m_request.host = "localhost";
        auto peer = std::make_shared<rpc::PeerInfo>();
        peer->tls = tls;
        m_request.peer = std::move(peer);
    }
    // Status 0: there was none within five seconds.
    rpc::HttpResponse wait() {
        std::future<rpc::HttpResponse> future = m_response.get_future();
        if (future.wait_for(std::chrono::seconds(5)) != std::future_status::ready) return {0, {}, "no response"};
        return future.get();
    }

private:
    void send(rpc::HttpResponse answer) override { m_response.set_value(std::move(answer)); }
    void sendHead(rpc::HttpResponse) override {}
    void sendPiece(std::string, std::function<void()>) override {}
    void endPieces() override {}
    std::promise<rpc::HttpResponse> m_response;
};

inline rpc::HttpResponse ask(const rpc::HttpRoutes& routes, const std::string& target,
                             const std::string& method = "GET") {
    const auto exchange = std::make_shared<HttpExchangeForTests>(method, target);
    routes.serve(exchange);
    return exchange->wait();
}

}  // namespace raftarium::test
