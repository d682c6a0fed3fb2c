// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HTTP/1.1 and HTTP/1.0 on one connection: requests are read by Beast, given to the routes in their order, and answered
// in their order, also if handlers answer in another (pipelining). Stricter than Go's server where a proxy in front
// could read a request otherwise: Content-Length together with Transfer-Encoding, lines that end without CR. An
// `Upgrade` is ignored unless a route takes the connection over. Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/http_policy.h"
#include "cluster/server/rpc/edge/protocol.h"

#include <cstddef>
#include <deque>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::rpc {

struct Http1Options {
    std::size_t maxHeaderBytes = 1 << 20;  // with the request line; more: 431
    std::size_t maxHeaderLines = 1000;     // likewise
    std::size_t maxBodyBytes = 2 << 20;    // more: 413
    std::size_t maxOpenRequests = 16;      // read ahead while earlier ones wait for their responses
};

class Http1Session final : public Protocol {
public:
    // All must outlive the session.
    Http1Session(ProtocolHost& host, const HttpRoutes& routes, const HttpPolicy& policy, const Http1Options& options);
    ~Http1Session() override;

    void receive(std::string_view bytes) override;
    void inputEnded() override;
    bool wantsInput() const override;
    void produce(std::string& out, std::size_t atMost) override;
    bool closing() const override;
    bool idle() const override;
    bool receiving() const override;
    void drain() override;

private:
    class Exchange;
    struct Parser;

    void readRequests();
    bool readMore();   // false: more bytes are needed, or no more requests are read
    bool hasHeader();  // all of it has arrived
    bool takeHeader();
    void takeRequest();
    void refuse(int status, std::string_view text);
    void refuse(HttpResponse response);
    void takeOver(const HttpRoutes::Takeover& takeover);
    void stopReading();
    void answered();
    bool takeNext(const std::shared_ptr<Exchange>& exchange);
    void startResponse(Exchange& exchange);

    ProtocolHost& m_host;
    const HttpRoutes& m_routes;
    const HttpPolicy& m_policy;
    const Http1Options& m_options;
    std::string m_input;                           // not yet parsed
    std::size_t m_scanned = 0;                     // of it: lines were counted
    std::size_t m_lines = 0;                       // of the header that arrives
    std::unique_ptr<Parser> m_parser;              // of the request that arrives
    std::shared_ptr<Exchange> m_arriving;          // its header is complete; the last of m_open
    std::deque<std::shared_ptr<Exchange>> m_open;  // in the order of their requests
    std::string m_sending;                         // the response at the front, as bytes
    std::size_t m_sent = 0;                        // of these
    bool m_reading = true;                         // false: no further request is read
    std::unique_ptr<Protocol> m_successor;         // a request took the connection over
};

}  // namespace raftarium::rpc
