// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run the JSON gateway on a fake node. tests/e2e/node_gateway compares its responses with real etcd's.

#include "cluster/server/rpc/http/gateway.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

#include <memory>

using namespace raftarium;

namespace {

// An exchange whose client reads each piece of the response immediately.
class RecordingExchange final : public rpc::HttpExchange {
public:
    RecordingExchange(rpc::EdgeThread& edge, std::string path, std::string body, rpc::HttpHeaders headers = {})
        : m_edge(edge) {
        m_request.method = "POST";
        m_request.target = std::move(path);
        m_request.body = std::move(body);
        m_request.headers = std::move(headers);
        m_request.peer = std::make_shared<rpc::PeerInfo>();
    }
    void leave() {
        m_edge.runAndWait([this] { left(); });
    }
    // Returns the status and body once the response has ended or has this many lines.
    std::string answer(std::size_t lines = 0) {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, std::chrono::seconds(60), [&] {
            return m_ended ||
                   (lines > 0 && static_cast<std::size_t>(std::count(m_text.begin(), m_text.end(), '\n')) >= lines);
        });
        return std::to_string(m_status) + ' ' + m_text;
    }
    bool ended() const {
        const std::lock_guard lock(m_mutex);
        return m_ended;
    }

private:
    void add(int status, const std::string& text, bool end) {
        const std::lock_guard lock(m_mutex);
        if (status != 0) m_status = status;
        m_text += text;
        m_ended = m_ended || end;
        m_changed.notify_all();
    }
    void send(rpc::HttpResponse response) override { add(response.status, response.body, true); }
    void sendHead(rpc::HttpResponse head) override { add(head.status, {}, false); }
    void sendPiece(std::string piece, std::function<void()> taken) override {
        add(0, piece, false);
        m_edge.post(std::move(taken));
    }
    void endPieces() override { add(0, {}, true); }

    rpc::EdgeThread& m_edge;
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    int m_status = 0;
    std::string m_text;
    bool m_ended = false;
};

struct GatewayFixture : test::FakeApi {
    GatewayFixture() : gateway(served.edge, served.table, nullptr, context.callers(), {100'000, false}) {
        gateway.addTo(routes);
    }
    ~GatewayFixture() { gateway.stop(); }
    std::shared_ptr<RecordingExchange> begin(std::string path, std::string body, rpc::HttpHeaders headers = {}) {
        const auto asked =
            std::make_shared<RecordingExchange>(served.edge, std::move(path), std::move(body), std::move(headers));
        served.edge.runAndWait([&] { routes.serve(asked); });
        return asked;
    }
    std::string ask(std::string path, std::string body) { return begin(std::move(path), std::move(body))->answer(); }

    rpc::HttpRoutes routes;
    rpc::Gateway gateway;
};

}  // namespace

class TestGateway : public QObject {
    Q_OBJECT
private slots:
    void unaryCalls() {
        GatewayFixture f;
        QVERIFY(f.ask("/v3/kv/put", R"({"key":"YQ==","value":"MQ=="})").starts_with("200 {\"header\":{"));
        QVERIFY(f.ask("/v3beta/kv/range", R"({"key":"YQ=="})").ends_with(R"("value":"MQ=="}],"count":"1"})"));
        QCOMPARE(f.ask("/v3/kv/put", "{}"), std::string("400 {\"error\":\"etcdserver: key is not provided\",\"code\":3,"
                                                        "\"message\":\"etcdserver: key is not provided\"}"));
        QCOMPARE(f.ask("/v3/kv/nothing", "{}"), std::string("404 Not Found\n"));
        QCOMPARE(f.gateway.live(), 0);
    }

    // Large bodies are converted on the worker thread.
    void largeBodies() {
        GatewayFixture f;
        const auto put = [&f](const std::string& value) {
            return f.ask("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}");
        };
        const std::string value(80'000, 'A');
        QVERIFY(put(value).starts_with("200 "));
        QVERIFY(f.ask("/v3/kv/range", R"({"key":"YQ=="})").find(value) != std::string::npos);
        QVERIFY(put(value + value).starts_with("429 {\"error\":\"grpc: received message larger than max (12"));
    }

    void watches() {
        GatewayFixture f;
        const auto watch =
            f.begin("/v3/watch", R"({"create_request":{"key":"YQ=="}}{"create_request":{"key":"Yg=="}})");
        QVERIFY(watch->answer(2).ends_with(R"("watch_id":"1","created":true}})"
                                           "\n"));
        f.ask("/v3/kv/put", R"({"key":"Yg==","value":"MQ=="})");
        QVERIFY(watch->answer(3).ends_with(R"("version":"1","value":"MQ=="}}]}})"
                                           "\n"));
        QVERIFY(!watch->ended());
        watch->leave();
        QTRY_VERIFY(watch->ended());
        // A member that shuts down reports it in the last line.
        const auto other = f.begin("/v3/watch", R"({"create_request":{"key":"YQ=="}})");
        other->answer(1);
        f.served.edge.runAndWait([&] { f.watch.finishAll(); });
        QVERIFY(
            other->answer().ends_with(R"({"error":{"grpc_code":14,"http_code":503,"message":"etcdserver: no leader",)"
                                      R"("http_status":"Service Unavailable"}})"));
    }

    void aDisconnectedClientLeavesTheQueue() {
        GatewayFixture f;
        QVERIFY(f.ask("/v3/lock/lock", R"({"name":"bA=="})").starts_with("200 "));
        const auto waits = f.begin("/v3/lock/lock", R"({"name":"bA=="})");
        const auto count = [&] {
            return f.ask("/v3/kv/range", R"({"key":"AA==","range_end":"AA==","count_only":true})");
        };
        QTRY_VERIFY(count().ends_with(R"("count":"2"})"));
        QVERIFY(!waits->ended());
        waits->leave();
        QVERIFY(waits->answer().starts_with("408 "));
        QVERIFY(count().ends_with(R"("count":"1"})"));
        const auto late = f.begin("/v3/lock/lock", R"({"name":"bA=="})", {{"grpc-timeout", "50m"}});
        QCOMPARE(late->answer(), std::string(R"(504 {"error":"context deadline exceeded","code":4,)"
                                             R"("message":"context deadline exceeded"})"));
        QTRY_VERIFY(count().ends_with(R"("count":"1"})"));
    }
};

RAFTARIUM_TEST_CLASS(TestGateway)
#include "test_gateway.moc"
