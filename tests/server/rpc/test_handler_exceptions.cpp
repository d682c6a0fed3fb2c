// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Tests that an exception in a handler fails only that request, whichever thread the handler runs on.

#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/http/gateway_context.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_call.h"
#include "tests/server/rpc/http1_client.h"

#include <QTest>

#include <future>
#include <stdexcept>

using namespace raftarium;

namespace {

void throwBoom() { throw std::runtime_error("boom"); }

const rpc::CallStatus kBoom{rpc::StatusCode::internal, "internal error while handling the request: boom"};

class ThrowingStream final : public rpc::StreamCall {
    void opened() override { read(); }
    void received(std::string_view) override { throwBoom(); }
    void halfClosed() override {}
    void written() override {}
};

}  // namespace

class TestHandlerExceptions : public QObject {
    Q_OBJECT
private slots:
    void unaryCalls() {
        test::FakeEdge served;
        rpc::WorkThread worker;
        const auto add = [&](const char* path, rpc::Method::Handler handler) {
            served.table.add({.path = path, .handle = std::move(handler)});
        };
        add("/t/AtOnce", [](rpc::UnaryCall&) { throwBoom(); });
        add("/t/Resumed", [](rpc::UnaryCall& call) { call.resume([](rpc::UnaryCall&) { throwBoom(); }); });
        add("/t/Worker", [&](rpc::UnaryCall& call) { rpc::runLong(worker, call, throwBoom); });
        add("/t/Answered", [](rpc::UnaryCall& call) {
            call.reply(rpc::Payload());
            throwBoom();
        });
        for (const char* path : {"/t/AtOnce", "/t/Resumed", "/t/Worker", "/t/Worker"})
            QVERIFY2(served.call(path, {}).status == kBoom, path);
        QVERIFY(served.call("/t/Answered", {}).status.ok());
    }

    void streams() {
        test::FakeEdge served;
        served.table.add({.path = "/t/Stream", .kind = rpc::MethodKind::bidirectional, .open = [] {
                              return std::make_unique<ThrowingStream>();
                          }});
        test::FakeStream stream(served.edge, served.table, "/t/Stream");
        stream.send("x");
        QVERIFY(stream.status() == kBoom);
    }

    void httpHandlersAndTakeovers() {
        test::FakeEdge served;
        test::HttpRoutesForTests http;
        http.routes.add("/boom", {}, [](const rpc::HttpExchangePtr&) { throwBoom(); });
        http.routes.addTakeover("GET", "/takeover", [](const rpc::HttpRequest&, rpc::ProtocolHost&) {
            throwBoom();
            return rpc::HttpTakeover(rpc::HttpResponse());
        });
        const rpc::HttpPolicy policy;
        const rpc::Http1Options options;
        std::vector<std::string> responses;
        served.edge.runAndWait([&] {
            test::HttpHostForTests host(served.edge);
            rpc::Http1Session session(host, http.routes, policy, options);
            for (const char* path : {"/boom", "/hello", "/takeover"}) {
                session.receive(std::string("GET ") + path + " HTTP/1.1\r\nHost: a\r\n\r\n");
                responses.push_back(test::takeOutput(session).substr(0, 12));
            }
        });
        QCOMPARE(responses, (std::vector<std::string>{"HTTP/1.1 500", "HTTP/1.1 200", "HTTP/1.1 500"}));
    }

    void gatewayConversionsOnBothThreads() {
        test::FakeEdge served;
        for (const std::size_t bytes : {std::size_t{1}, std::size_t{1} << 20}) {
            std::promise<rpc::CallStatus> failure;
            rpc::GatewayContext context{served.edge, served.table, nullptr};
            context.convert(bytes, throwBoom, [&](const rpc::CallStatus& status) { failure.set_value(status); });
            QVERIFY(failure.get_future().get() == kBoom);
        }
    }

    void theEdgeThreadSurvivesTasksAndTimers() {
        test::FakeEdge served;
        rpc::EdgeTimer timer(served.edge);
        std::promise<void> fired;
        served.edge.post(throwBoom);
        served.edge.post([&] {
            timer.start(0, [&] {
                fired.set_value();
                throwBoom();
            });
        });
        fired.get_future().wait();
        QVERIFY_THROWS_EXCEPTION(std::runtime_error, served.edge.runAndWait(throwBoom));
    }
};

RAFTARIUM_TEST_CLASS(TestHandlerExceptions)
#include "test_handler_exceptions.moc"
