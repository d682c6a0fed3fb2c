// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Reads the responses of HTTP/1.1 on one connection, as a client: one after the other, in pieces as they arrive.
#pragma once

#include "cluster/server/rpc/edge/http1_body.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

struct Http1ResponseHead {
    int status = 0;
    HttpHeaders headers;  // names in lower case
    bool close = false;   // no other response follows on this connection

    std::string_view header(std::string_view name) const;  // the first of that name; empty if there is none
};

class Http1ResponseReader {
public:
    class Sink {
    public:
        virtual ~Sink() = default;
        virtual void responseBegan(const Http1ResponseHead& head) = 0;  // not for "100 Continue" and its like
        virtual void responseContent(std::string_view part) = 0;
        virtual void responseEnded() = 0;
    };
    explicit Http1ResponseReader(Sink& sink) : m_sink(sink) {}

    // False: this is no HTTP/1.1, and nothing more is to be read. The sink may not destroy the reader.
    bool receive(std::string_view bytes);
    // The connection has ended. False: within a response that was to go on.
    bool inputEnded();

private:
    bool takeHead(std::string_view& in);
    bool readHead();

    Sink& m_sink;
    std::string m_head;               // not complete yet
    std::optional<Http1Body> m_body;  // of the response that arrives
};

}  // namespace raftarium::rpc
