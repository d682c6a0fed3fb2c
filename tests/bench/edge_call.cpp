// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a gRPC call that does nothing costs the client port, without the system calls for its bytes.
#include "cluster/server/rpc/edge/grpc_stream.h"
#include "cluster/server/rpc/edge/grpc_unary.h"
#include "cluster/server/rpc/edge/http2_session.h"
#include "cluster/server/rpc/edge/request_opener.h"

#include <benchmark/benchmark.h>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

using namespace raftarium;

namespace {

constexpr std::uint8_t kData = 0, kHeaders = 1, kSettings = 4, kWindowUpdate = 8;
constexpr std::uint8_t kEndStream = 1, kEndHeaders = 4;

// As gRPC's clients send them.
constexpr std::pair<std::string_view, std::string_view> kFields[] = {
    {":method", "POST"},
    {":scheme", "http"},
    {":path", "/etcdserverpb.KV/Range"},
    {":authority", "127.0.0.1:2379"},
    {"te", "trailers"},
    {"content-type", "application/grpc"},
    {"user-agent", "grpc-c++/1.51.1 grpc-c/29.0.0 (linux; chttp2)"},
    {"grpc-accept-encoding", "identity, deflate, gzip"}};

void putNumber(std::string& out, std::uint32_t value, int bytes) {
    for (int i = bytes - 1; i >= 0; --i) out.push_back(static_cast<char>(value >> (8 * i)));
}

void putFrame(std::string& out, std::uint8_t type, std::uint8_t flags, std::uint32_t stream, std::string_view payload) {
    putNumber(out, static_cast<std::uint32_t>(payload.size()), 3);
    out.push_back(static_cast<char>(type));
    out.push_back(static_cast<char>(flags));
    putNumber(out, stream, 4);
    out.append(payload);
}

// All fields go into HPACK's table (RFC 7541, 6.2.1).
std::string firstBlock() {
    std::string out;
    for (const auto& [name, value] : kFields) {
        out.push_back('\x40');
        for (const std::string_view text : {name, value}) out.append(1, static_cast<char>(text.size())).append(text);
    }
    return out;
}

// The same fields, as their places in the table; the newest one stands at 62.
std::string nextBlock() {
    std::string out;
    for (std::size_t i = std::size(kFields); i > 0; --i) out.push_back(static_cast<char>(0x80 + 61 + i));
    return out;
}

class Session final : public rpc::ProtocolHost {
public:
    explicit Session(rpc::EdgeThread& edge) : m_edge(edge) {
        rpc::Method range;
        range.path = "/etcdserverpb.KV/Range";
        range.handle = [](rpc::UnaryCall& call) { call.reply(rpc::Payload()); };
        m_methods.add(std::move(range));
        rpc::EdgeContext context{.edge = edge, .limits = {}};
        context.opener = &m_opener;
        context.methods = &m_methods;
        context.unaryCalls = &m_unaryCalls;
        m_session = std::make_unique<rpc::Http2Session>(context, *this);
        std::string begin = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", window;
        putFrame(begin, kSettings, 0, 0, {});
        putNumber(window, 0x7fff0000, 4);
        putFrame(begin, kWindowUpdate, 0, 0, window);
        exchange(begin);
        call(firstBlock());
    }
    // The bytes of the answer.
    std::size_t call(std::string_view headerBlock) {
        m_request.clear();
        putFrame(m_request, kHeaders, kEndHeaders, m_stream, headerBlock);
        putFrame(m_request, kData, kEndStream, m_stream, {"\0\0\0\0\0", 5});
        m_stream += 2;
        return exchange(m_request);
    }

    void changed() override {}
    rpc::EdgeThread& edge() override { return m_edge; }
    const std::shared_ptr<const rpc::PeerInfo>& peer() const override { return m_peer; }

private:
    std::size_t exchange(std::string_view bytes) {
        m_session->receive(bytes);
        m_response.clear();
        m_session->produce(m_response, 64 << 10);
        return m_response.size();
    }

    rpc::EdgeThread& m_edge;
    std::shared_ptr<const rpc::PeerInfo> m_peer = std::make_shared<rpc::PeerInfo>();
    rpc::MethodTable m_methods;
    rpc::RequestOpener m_opener;
    rpc::GrpcUnaryPool m_unaryCalls;
    std::unique_ptr<rpc::Http2Session> m_session;
    std::uint32_t m_stream = 1;
    std::string m_request, m_response;
};

void edgeCall(benchmark::State& state) {
    rpc::EdgeThread edge("edge");
    edge.start();
    edge.runAndWait([&] {
        Session session(edge);
        const std::string block = nextBlock();
        if (session.call(block) == 0) state.SkipWithError("no answer");
        for (auto _ : state) benchmark::DoNotOptimize(session.call(block));
    });
    edge.stop();
}
BENCHMARK(edgeCall)->MeasureProcessCPUTime();

}  // namespace
