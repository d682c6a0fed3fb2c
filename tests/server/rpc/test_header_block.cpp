// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Requests that follow each other on one connection of HTTP/2: whatever HPACK's tables and the request before hold,
// each has exactly its own headers.

#include "cluster/common/base/rng.h"
#include "cluster/server/rpc/edge/http2_session.h"
#include "cluster/server/rpc/edge/nghttp2_headers.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <memory>
#include <nghttp2/nghttp2.h>
#include <string>
#include <utility>
#include <vector>

using namespace raftarium;
using rpc::RequestHeaders;
using Known = RequestHeaders::Known;
using HeaderList = std::vector<std::pair<std::string, std::string>>;

namespace {

// The server's end of a connection, and a client that packs its headers as nghttp2 does.
class Requests final : public rpc::ProtocolHost, public rpc::StreamOpener {
public:
    Requests() : m_server({.edge = m_edge, .opener = this, .limits = {}}, *this) {
        nghttp2_session_callbacks* callbacks = nullptr;
        nghttp2_session_callbacks_new(&callbacks);
        nghttp2_session_client_new(&m_client, callbacks, nullptr);
        nghttp2_session_callbacks_del(callbacks);
        nghttp2_submit_settings(m_client, NGHTTP2_FLAG_NONE, nullptr, 0);
    }
    ~Requests() override { nghttp2_session_del(m_client); }

    // False: the server has refused it.
    bool send(const HeaderList& headers) {
        std::vector<nghttp2_nv> fields;
        for (const auto& [name, value] : headers) {
            fields.push_back(rpc::literalHeader(name, value));
            fields.back().flags = NGHTTP2_NV_FLAG_NONE;
        }
        m_opened = false;
        nghttp2_submit_request(m_client, nullptr, fields.data(), fields.size(), nullptr, nullptr);
        const std::uint8_t* bytes = nullptr;
        for (ssize_t count = 0; (count = nghttp2_session_mem_send(m_client, &bytes)) > 0;)
            m_server.receive({reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(count)});
        std::string answer;
        m_server.produce(answer, 64 << 10);
        nghttp2_session_mem_recv(m_client, reinterpret_cast<const std::uint8_t*>(answer.data()), answer.size());
        return m_opened;
    }

    HeaderList seen;  // of the last request, with :path and :authority
    std::string token, malformedBinary;
    std::int64_t length = 0;

private:
    void changed() override {}
    rpc::EdgeThread& edge() override { return m_edge; }
    const std::shared_ptr<const rpc::PeerInfo>& peer() const override { return m_peer; }
    rpc::Http2Stream* open(rpc::Http2Session& session, std::int32_t id, const RequestHeaders& headers) override {
        m_opened = true;
        seen = headers.all();
        seen.emplace(seen.begin(), ":authority", headers.value(Known::authority));
        seen.emplace(seen.begin(), ":path", headers.value(Known::path));
        token = headers.value(Known::token);
        malformedBinary = headers.malformedBinary();
        length = headers.contentLength();
        const nghttp2_nv done = rpc::literalHeader(":status", "200");
        session.submitOnlyHeaders(id, &done, 1);
        return nullptr;
    }

    rpc::EdgeThread m_edge{"edge"};  // never starts
    std::shared_ptr<const rpc::PeerInfo> m_peer = std::make_shared<rpc::PeerInfo>();
    rpc::Http2Session m_server;
    nghttp2_session* m_client = nullptr;
    bool m_opened = false;
};

HeaderList request(const std::string& path, const HeaderList& more) {
    HeaderList all = {{":method", "POST"}, {":scheme", "http"}, {":path", path}, {":authority", "host"}};
    all.insert(all.end(), more.begin(), more.end());
    return all;
}

}  // namespace

class TestHeaderBlock : public QObject {
    Q_OBJECT
private slots:
    void eachRequestHasItsOwnHeaders() {
        const std::vector<HeaderList> fields = {
            {},
            {{"te", "trailers"}, {"content-type", "application/grpc"}},
            {{"te", "trailers"}, {"content-type", "application/grpc"}, {"grpc-timeout", "1S"}, {"token", "first"}},
            {{"te", "trailers"}, {"content-type", "application/grpc"}, {"grpc-timeout", "2S"}, {"token", "first"}},
            {{"te", "trailers"}, {"content-type", "application/grpc"}, {"token", "second"}, {"token", "first"}},
            {{"content-length", "0"}, {"token", "first"}},
            {{"token", "first"}, {"a-bin", "?"}, {"b-bin", "?"}},
            {{"a-bin", "YQ"}},
        };
        Requests connection;
        base::Rng rng(7);
        for (int i = 0; i < 2'000; ++i) {
            const HeaderList& more = fields[rng.below(fields.size())];
            const std::string path = rng.below(4) == 0 ? "/a.B/D" : "/a.B/C";
            QVERIFY(connection.send(request(path, more)));
            HeaderList expected = {{":path", path}, {":authority", "host"}};
            expected.insert(expected.end(), more.begin(), more.end());
            QCOMPARE(connection.seen, expected);
            const auto token = std::find_if(more.begin(), more.end(), [](const auto& f) { return f.first == "token"; });
            QCOMPARE(connection.token, token == more.end() ? std::string() : token->second);
            QCOMPARE(connection.malformedBinary, std::string(more.size() == 3 && more[1].second == "?" ? "a-bin" : ""));
        }
    }

    void aRefusedRequestLeavesNothingBehind() {
        Requests connection;
        const HeaderList good = request("/a.B/C", {{"te", "trailers"}, {"token", "t"}});
        QVERIFY(connection.send(good));
        QVERIFY(!connection.send(request("/a.B/C", {{"te", "trailers"}, {"connection", "close"}})));
        QVERIFY(connection.send(good));
        QCOMPARE(connection.token, std::string("t"));
        QVERIFY(!connection.send(request("/a.B/C", {{"content-length", "5"}, {"content-length", "6"}})));
        QVERIFY(connection.send(request("/a.B/C", {{"te", "trailers"}})));
        QCOMPARE(connection.seen.size(), std::size_t{3});
        QCOMPARE(connection.length, std::int64_t{0});
        QVERIFY(connection.token.empty());
    }
};

RAFTARIUM_TEST_CLASS(TestHeaderBlock)
#include "test_header_block.moc"
