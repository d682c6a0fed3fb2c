// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Asks one other member by HTTP/1.1, over one connection that is kept: requests go out without waiting for the
// responses to those before them. Edge thread only.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/rpc/edge/client_connections.h"
#include "cluster/server/rpc/edge/http1_response.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <string>

namespace raftarium::rpc {

struct HttpAnswer {
    Http1ResponseHead head;
    std::string body;
};

class HttpClient {
public:
    // Errors: Errc::timeout, or Errc::unavailable with the reason. The request may have been done all the same.
    using Done = std::function<void(base::Result<HttpAnswer>)>;

    explicit HttpClient(ClientConnections& connections);
    ~HttpClient();  // calls that are open are forgotten

    // For connections from now on. One that is open to another URL is closed.
    void setUrl(const std::string& url);
    // `request` is whole, as it goes over the wire. `done` runs once, later than this returns.
    void ask(std::string request, base::Nanoseconds within, Done done);
    // The connection ends, and with it all calls.
    void close(const std::string& why);
    std::size_t open() const { return m_waiting.size() + m_sent.size(); }

private:
    class Session;
    struct Call {
        std::string request;
        base::Nanoseconds deadline = 0;
        Done done;
    };
    void connect();
    void produce(std::string& out, std::size_t atMost);
    void answered(HttpAnswer answer);
    void sessionEnded(const std::string& remoteError);
    void failAll(std::deque<Call> calls, const std::string& why);
    void look();

    ClientConnections& m_connections;
    std::string m_url;
    std::deque<Call> m_waiting;
    std::deque<Call> m_sent;
    Session* m_session = nullptr;  // its connection owns it
    bool m_connecting = false;
    EdgeTimer m_timer;
    const std::shared_ptr<HttpClient*> m_self;  // null behind it: this is gone
};

// A request with its head: "POST /raft HTTP/1.1", Host, Content-Length if there is a body or the method has one, and
// the other headers.
std::string httpRequest(std::string_view method, std::string_view target, const HttpHeaders& headers,
                        std::string_view body = {});

}  // namespace raftarium::rpc
