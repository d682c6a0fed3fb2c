// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A connection of HTTP/2 without a socket, with a few methods behind it, for fuzzing. What handlers do is fixed, so
// that what comes out depends on the input alone.
#pragma once

#include "cluster/server/rpc/call/method_table.h"
#include "cluster/server/rpc/edge/grpc_stream.h"
#include "cluster/server/rpc/edge/grpc_unary.h"
#include "cluster/server/rpc/edge/http2_session.h"
#include "cluster/server/rpc/edge/http_policy.h"
#include "cluster/server/rpc/edge/request_opener.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::fuzz {

inline constexpr std::size_t kMessageBytesMax = 4000;

// Methods: /f.F/Echo answers with the request, /f.F/Fail with an error, /f.F/Later when answerLater() is called;
// /f.F/Stream sends each message back. HTTP: /now, and /later.
class EdgeSession : public rpc::ProtocolHost {
public:
    EdgeSession();
    ~EdgeSession() override;  // a finding if a call is left

    // Runs on the edge thread; there is one for all sessions.
    static void onEdge(const std::function<void()>& work);

    // What comes out is appended to output(). False: the connection is over.
    bool receive(std::string_view bytes);
    void inputEnded();
    void answerLater();
    void drain();
    const std::string& output() const { return m_output; }

    void changed() override {}
    rpc::EdgeThread& edge() override;
    const std::shared_ptr<const rpc::PeerInfo>& peer() const override { return m_peer; }

private:
    void produce();

    std::shared_ptr<const rpc::PeerInfo> m_peer = std::make_shared<rpc::PeerInfo>();
    rpc::MethodTable m_methods;
    rpc::HttpRoutes m_routes;
    rpc::HttpPolicy m_policy;
    rpc::RequestOpener m_opener;
    rpc::GrpcUnaryPool m_unaryCalls;
    rpc::GrpcStreamList m_streams;
    std::vector<rpc::UnaryCall*> m_laterCalls;
    std::vector<rpc::HttpExchangePtr> m_laterExchanges;
    std::unique_ptr<rpc::Http2Session> m_session;
    std::string m_output;
};

// --- Frames, as a client sends them ---
inline constexpr std::string_view kPreface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
std::string frame(std::uint8_t type, std::uint8_t flags, std::uint32_t stream, std::string_view payload);
// A header block without compression.
std::string headerBlock(const std::vector<std::pair<std::string_view, std::string_view>>& headers);
// The headers of a gRPC call.
std::string callHeaders(std::string_view path);
std::string message(std::string_view text);

// One frame of the server's output. Findings: bytes that are no whole frames, frames longer than a client allows, and
// frames on a stream behind its end.
struct SentFrame {
    std::uint8_t type = 0;
    std::uint8_t flags = 0;
    std::uint32_t stream = 0;
    std::string_view payload;
};
std::vector<SentFrame> framesOf(std::string_view output);

}  // namespace raftarium::fuzz
