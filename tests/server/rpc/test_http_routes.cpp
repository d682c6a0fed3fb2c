// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which handler answers which path (rpc/edge/http_exchange.h), and what is said of hosts and origins
// (rpc/edge/http_policy.h).
#include "cluster/server/rpc/edge/http_policy.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <optional>

using namespace raftarium;

namespace {

class Exchange final : public rpc::HttpExchange {
public:
    Exchange(std::string method, std::string target, std::string host, rpc::HttpHeaders headers, bool tls) {
        m_request.method = std::move(method);
        m_request.target = std::move(target);
        m_request.host = std::move(host);
        m_request.headers = std::move(headers);
        auto peer = std::make_shared<rpc::PeerInfo>();
        peer->tls = tls;
        m_request.peer = std::move(peer);
    }
    std::string header(std::string_view name) const {
        for (const auto& [key, value] : response->headers) {
            if (key == name) return value;
        }
        return "-";
    }
    std::optional<rpc::HttpResponse> response;

private:
    void send(rpc::HttpResponse answer) override { response = std::move(answer); }
    void sendHead(rpc::HttpResponse) override {}
    void sendPiece(std::string, std::function<void()>) override {}
    void endPieces() override {}
};

struct RoutesFixture {
    RoutesFixture() {
        const auto name = [](std::string text) {
            return [text = std::move(text)](const rpc::HttpExchangePtr& exchange) {
                exchange->respond(rpc::HttpResponse::text(200, text));
            };
        };
        routes.add("/health", {"GET"}, name("health"));
        routes.add("/v3/", {"POST"}, name("v3"));
        routes.add("/v3/kv/", {"POST"}, name("kv"));
        routes.add("/v3/kv/put", {}, name("put"));
    }
    std::shared_ptr<Exchange> ask(std::string method, std::string target, std::string host = "x",
                                  rpc::HttpHeaders headers = {}, bool tls = false) {
        auto exchange =
            std::make_shared<Exchange>(std::move(method), std::move(target), std::move(host), std::move(headers), tls);
        rpc::serveHttp(routes, policy, exchange);
        return exchange;
    }
    std::string get(std::string target) { return ask("GET", std::move(target))->response->body; }
    std::string post(std::string target) { return ask("POST", std::move(target))->response->body; }
    rpc::HttpRoutes routes;
    rpc::HttpPolicy policy;
};

}  // namespace

class TestHttpRoutes : public QObject {
    Q_OBJECT
private slots:
    void theLongestPathAnswers() {
        RoutesFixture f;
        QCOMPARE(f.get("/health"), std::string("health"));
        QCOMPARE(f.get("/health?a=b"), std::string("health"));
        QCOMPARE(f.get("/%68ealth"), std::string("health"));
        QCOMPARE(f.post("/v3/"), std::string("v3"));
        QCOMPARE(f.post("/v3/lease"), std::string("v3"));
        QCOMPARE(f.post("/v3/kv/range"), std::string("kv"));
        QCOMPARE(f.post("/v3/kv/put"), std::string("put"));
        for (const char* unknown : {"/", "/health/", "/healthz", "/v3", "*", "/%zz", "/%6"})
            QCOMPARE(f.get(unknown), std::string("404 page not found\n"));
    }
    void otherMethods() {
        RoutesFixture f;
        const auto exchange = f.ask("DELETE", "/health");
        QCOMPARE(exchange->response->status, 405);
        QCOMPARE(exchange->header("allow"), std::string("GET"));
        QCOMPARE(f.ask("DELETE", "/v3/kv/put")->response->status, 200);  // it takes all
    }
    void parameters() {
        rpc::HttpRequest request;
        request.target = "/p?a=1&b&a=x%2Cy+z&&c=%zz&d=%e4&a=";
        QCOMPARE(request.path(), std::string_view("/p"));
        QCOMPARE(request.query(), std::string_view("a=1&b&a=x%2Cy+z&&c=%zz&d=%e4&a="));
        QCOMPARE(request.parameter("a"), (std::vector<std::string>{"1", "x,y z", ""}));
        QCOMPARE(request.parameter("b"), std::vector<std::string>{""});
        QVERIFY(request.parameter("c").empty());
        QCOMPARE(request.parameter("d"), std::vector<std::string>{"\xe4"});
        QVERIFY(request.parameter("e").empty());
    }

    void hosts_data() {
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("tls");
        QTest::addColumn<int>("status");
        QTest::newRow("listed") << "good" << false << 200;
        QTest::newRow("with a port") << "good:2379" << false << 200;
        QTest::newRow("an address") << "[::1]:2379" << false << 200;
        QTest::newRow("case counts") << "GOOD" << false << 421;
        QTest::newRow("another") << "evil:1" << false << 421;
        QTest::newRow("none") << "" << false << 421;
        QTest::newRow("TLS proves the name") << "evil:1" << true << 200;
    }
    void hosts() {
        QFETCH(QString, host);
        QFETCH(bool, tls);
        QFETCH(int, status);
        RoutesFixture f;
        f.policy.hostWhitelist = {"good", "::1"};
        f.policy.corsOrigins = {"*"};
        const auto exchange = f.ask("GET", "/health", host.toStdString(), {}, tls);
        QCOMPARE(exchange->response->status, status);
        if (status != 421) return;
        QCOMPARE(exchange->header("access-control-allow-origin"), std::string("-"));
        QVERIFY(exchange->response->body.find("--host-whitelist \"" + host.section(':', 0, 0).toStdString() + "\"\n") !=
                std::string::npos);
        f.policy.hostWhitelist.emplace_back("*");
        QCOMPARE(f.ask("GET", "/health", host.toStdString())->response->status, 200);
    }

    void origins() {
        RoutesFixture f;
        QCOMPARE(f.ask("GET", "/health")->header("access-control-allow-origin"), std::string("-"));
        QCOMPARE(f.ask("OPTIONS", "/health")->response->status, 405);
        f.policy.corsOrigins = {"*"};
        const auto any = f.ask("GET", "/none", "x", {{"origin", "http://a:1"}});
        QCOMPARE(any->response->status, 404);
        QCOMPARE(any->header("access-control-allow-origin"), std::string("*"));
        QCOMPARE(any->header("access-control-allow-methods"), std::string("POST, GET, OPTIONS, PUT, DELETE"));
        QCOMPARE(any->header("access-control-allow-headers"), std::string("accept, content-type, authorization"));
        f.policy.corsOrigins = {"http://a:1", "http://b:2"};
        QCOMPARE(f.ask("GET", "/health", "x", {{"origin", "http://b:2"}})->header("access-control-allow-origin"),
                 std::string("http://b:2"));
        QCOMPARE(f.ask("GET", "/health", "x", {{"origin", "http://c:3"}})->header("access-control-allow-origin"),
                 std::string("-"));
        const auto options = f.ask("OPTIONS", "/none");
        QCOMPARE(options->response->status, 200);
        QVERIFY(options->response->body.empty());
    }
};
RAFTARIUM_TEST_CLASS(TestHttpRoutes)
#include "test_http_routes.moc"
