// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HTTP/1.1 on a connection (rpc/edge/http1_session.h), whatever pieces its bytes arrive in.
#include "tests/runner/test_class.h"
#include "tests/server/rpc/http1_client.h"

#include <QRegularExpression>
#include <QTest>

using namespace raftarium;
using rpc::Http1Session;

namespace {

const std::string kHello =
    "HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: 5\r\n\r\nhello";

std::string echoed(const std::string& body) {
    return "HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: " +
           std::to_string(body.size()) + "\r\n\r\n" + body;
}

// A response after which the connection ends.
std::string last(const std::string& status, const std::string& text) {
    return "HTTP/1.1 " + status +
           "\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: " + std::to_string(text.size()) +
           "\r\nConnection: close\r\n\r\n" + text;
}

struct Http1Fixture {
    Http1Fixture() { edge.start(); }
    ~Http1Fixture() {
        edge.runAndWait([this] { session.reset(); });
        edge.stop();
    }
    void open() { session = std::make_unique<Http1Session>(host, answers.routes, policy, options); }

    rpc::EdgeThread edge{"edge"};
    test::HttpRoutesForTests answers;
    rpc::HttpPolicy policy;
    rpc::Http1Options options;
    test::HttpHostForTests host{edge};
    std::unique_ptr<Http1Session> session;
};

struct Outcome {
    std::string output;
    bool closed = false;
    bool operator==(const Outcome&) const = default;
};

// What comes of the bytes if they arrive in pieces of these sizes (the last one repeats), taken in such pieces, too.
Outcome outcome(Http1Fixture& f, std::string_view input, const std::vector<std::size_t>& pieces,
                std::size_t takenAtOnce) {
    Outcome out;
    f.edge.runAndWait([&] {
        f.open();
        std::size_t next = 0;
        while (!input.empty()) {
            const std::size_t size = std::min(pieces[std::min(next++, pieces.size() - 1)], input.size());
            f.session->receive(input.substr(0, size));
            input.remove_prefix(size);
            out.output += test::takeOutput(*f.session, takenAtOnce);
        }
        out.closed = f.session->closing();
        f.session.reset();
    });
    out.output = test::withoutDates(out.output);
    return out;
}

}  // namespace

class TestHttp1 : public QObject {
    Q_OBJECT
private slots:
    void requests_data() {
        QTest::addColumn<std::string>("input");
        QTest::addColumn<std::string>("output");
        QTest::addColumn<bool>("closed");
        const std::string host = "Host: x\r\n";
        const auto row = [](const char* name, const std::string& input, const std::string& output, bool closed) {
            QTest::newRow(name) << input << output << closed;
        };
        row("get", "GET /hello HTTP/1.1\r\n" + host + "\r\n", kHello, false);
        row("two, pipelined",
            "GET /hello HTTP/1.1\r\n" + host + "\r\nPOST /echo HTTP/1.1\r\n" + host + "Content-Length: 3\r\n\r\nabc",
            kHello + echoed("abc"), false);
        row("an empty line between",
            "POST /echo HTTP/1.1\r\n" + host + "Content-Length: 1\r\n\r\nx\r\nGET /hello HTTP/1.1\r\n" + host + "\r\n",
            echoed("x") + kHello, false);
        row("head", "HEAD /hello HTTP/1.1\r\n" + host + "\r\n", kHello.substr(0, kHello.size() - 5), false);
        row("close", "GET /hello HTTP/1.1\r\n" + host + "Connection: close\r\n\r\nGET /hello HTTP/1.1\r\n\r\n",
            last("200 OK", "hello"), true);
        row("1.0", "GET /hello HTTP/1.0\r\n\r\n",
            "HTTP/1.0 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: 5\r\n\r\nhello", true);
        row("1.0, kept", "GET /hello HTTP/1.0\r\nConnection: keep-alive\r\n\r\n",
            "HTTP/1.0 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: 5\r\nConnection: "
            "keep-alive\r\n\r\nhello",
            false);
        row("chunks",
            "POST /echo HTTP/1.1\r\n" + host +
                "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\nA;x=y\r\n0123456789\r\n0\r\nTrailer: t\r\n\r\n" +
                "GET /hello HTTP/1.1\r\n" + host + "\r\n",
            echoed("abc0123456789") + kHello, false);
        row("no chunk", "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n", echoed(""),
            false);
        row("h2c",
            "GET /hello HTTP/1.1\r\n" + host +
                "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n\r\n",
            kHello, false);
        row("whole url", "GET http://other/hello HTTP/1.1\r\n" + host + "\r\n", kHello, false);
        row("folded", "GET /hello HTTP/1.1\r\n" + host + "X: a\r\n b\r\n\r\n", kHello, false);
        row("unknown", "GET /none HTTP/1.1\r\n" + host + "\r\n",
            "HTTP/1.1 404 Not Found\r\nContent-Type: text/plain; charset=utf-8\r\nX-Content-Type-Options: "
            "nosniff\r\nContent-Length: 19\r\n\r\n404 page not found\n",
            false);
        row("method", "POST /hello HTTP/1.1\r\n" + host + "Content-Length: 2\r\n\r\nab",
            "HTTP/1.1 405 Method Not Allowed\r\nContent-Type: text/plain; charset=utf-8\r\nX-Content-Type-Options: "
            "nosniff\r\nAllow: GET, HEAD\r\nContent-Length: 19\r\n\r\nMethod Not Allowed\n",
            false);

        const std::string bad = last("400 Bad Request", "400 Bad Request");
        row("garbage", "GARBAGE\r\n\r\n", bad, true);
        row("bad after good", "GET /hello HTTP/1.1\r\n" + host + "\r\n\x16\x03\x01\r\n\r\n", kHello + bad, true);
        row("no host", "GET /hello HTTP/1.1\r\n\r\n",
            last("400 Bad Request", "400 Bad Request: missing required Host header"), true);
        row("two hosts", "GET /hello HTTP/1.1\r\n" + host + host + "\r\n", bad, true);
        row("target", "GET hello HTTP/1.1\r\n" + host + "\r\n", bad, true);
        row("version", "GET /hello HTTP/3.7\r\n" + host + "\r\n",
            last("505 HTTP Version Not Supported", "505 HTTP Version Not Supported: unsupported protocol version"),
            true);
        row("lone line feed", "GET /hello HTTP/1.1\nHost: x\n\n", bad, true);
        row("name", "GET /hello HTTP/1.1\r\n" + host + "a b: c\r\n\r\n",
            last("400 Bad Request", "400 Bad Request: invalid header name"), true);
        row("expectation", "POST /echo HTTP/1.1\r\n" + host + "Expect: tea\r\nContent-Length: 3\r\n\r\nabc",
            last("417 Expectation Failed", ""), true);
        row("bad chunk", "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\nzz\r\nabcde", bad, true);

        row("short bad chunk", "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\nzz\r\n", bad,
            true);
        row("open quote", "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\n2;a=\"b\r\nde\r\n", bad,
            true);

        // What a proxy in front may read as two requests, where this end reads one, or the other way round.
        row("both lengths",
            "POST /echo HTTP/1.1\r\n" + host + "Content-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", bad,
            true);
        row("both lengths, turned",
            "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\nContent-Length: 3\r\n\r\n0\r\n\r\n", bad,
            true);
        row("two lengths", "POST /echo HTTP/1.1\r\n" + host + "Content-Length: 3\r\nContent-Length: 4\r\n\r\nabcd", bad,
            true);
        row("negative length", "POST /echo HTTP/1.1\r\n" + host + "Content-Length: -3\r\n\r\nabc", bad, true);
        row("blank before colon", "GET /hello HTTP/1.1\r\nHost : x\r\n\r\n",
            last("400 Bad Request", "400 Bad Request: invalid header name"), true);
        row("coding", "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: gzip\r\n\r\n",
            last("501 Not Implemented", "Unsupported transfer encoding"), true);
        row("two codings", "POST /echo HTTP/1.1\r\n" + host + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n",
            last("501 Not Implemented", "Unsupported transfer encoding"), true);
        row("chunks in 1.0", "POST /echo HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
            "HTTP/1.0" + bad.substr(8, bad.find("Connection") - 8) + "\r\n400 Bad Request", true);
    }
    // The outcome is the same however the bytes are split, on their way in and on their way out.
    void requests() {
        QFETCH(std::string, input);
        QFETCH(std::string, output);
        QFETCH(bool, closed);
        Http1Fixture f;
        const Outcome whole = outcome(f, input, {input.size()}, 1 << 20);
        QCOMPARE(whole.output, output);
        QCOMPARE(whole.closed, closed);
        QVERIFY(outcome(f, input, {1}, 1) == whole);
        QVERIFY(outcome(f, input, {7}, 3) == whole);
        for (std::size_t first = 1; first < input.size(); ++first)
            QVERIFY2(outcome(f, input, {first, input.size()}, 1 << 20) == whole, std::to_string(first).c_str());
    }

    void headerThatIsTooLarge() {
        Http1Fixture f;
        f.options.maxHeaderBytes = 1000;
        const std::string head = "GET /hello HTTP/1.1\r\nHost: x\r\nX: ";
        const std::string refusal = last("431 Request Header Fields Too Large", "431 Request Header Fields Too Large");
        for (const std::size_t piece : {1, 64, 5000}) {
            QCOMPARE(outcome(f, head + std::string(900, 'a') + "\r\n\r\n", {piece}, 99).output, kHello);
            QCOMPARE(outcome(f, head + std::string(1000, 'a') + "\r\n\r\n", {piece}, 99).output, refusal);
            // Without waiting for its end.
            QCOMPARE(outcome(f, head + std::string(1500, 'a'), {piece}, 99).output, refusal);
        }
        f.options.maxHeaderLines = 10;
        std::string many = "GET /hello HTTP/1.1\r\nHost: x\r\n";
        for (int i = 0; i < 10; ++i) many += "a:\r\n";
        QCOMPARE(outcome(f, many + "\r\n", {many.size() + 2}, 99).output, refusal);
    }
    void bodyThatIsTooLarge() {
        Http1Fixture f;
        f.options.maxBodyBytes = 10;
        const std::string refusal = last("413 Payload Too Large", "413 Request Entity Too Large");
        const std::string head = "POST /echo HTTP/1.1\r\nHost: x\r\n";
        QCOMPARE(outcome(f, head + "Content-Length: 10\r\n\r\n0123456789", {5}, 99).output, echoed("0123456789"));
        // Before any byte of it has come.
        QCOMPARE(outcome(f, head + "Content-Length: 11\r\n\r\n", {200}, 99).output, refusal);
        QCOMPARE(outcome(f, head + "Transfer-Encoding: chunked\r\n\r\n6\r\nabcdef\r\n5\r\n", {200}, 99).output,
                 refusal);
        // The size of a chunk, which grows without end.
        f.options.maxHeaderBytes = 1000;
        QVERIFY(outcome(f, head + "Transfer-Encoding: chunked\r\n\r\n1;" + std::string(3000, 'a'), {100}, 99).closed);
    }

    void bodyIsAskedFor() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            f.session->receive(
                "GET /later HTTP/1.1\r\nHost: x\r\n\r\nPOST /echo HTTP/1.1\r\nHost: x\r\n"
                "Expect: 100-continue\r\nContent-Length: 3\r\n\r\n");
            QCOMPARE(test::takeOutput(*f.session), std::string());  // not before the first one is answered
            f.answers.later.front()->respond(rpc::HttpResponse::text(200, "hello"));
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), kHello + "HTTP/1.1 100 Continue\r\n\r\n");
            f.session->receive("abc");
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), echoed("abc"));
        });
    }
    // Not for a client that has sent it without waiting.
    void bodyIsNotAskedForTwice() {
        Http1Fixture f;
        QCOMPARE(outcome(f, "POST /echo HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\nabc",
                         {200}, 99)
                     .output,
                 echoed("abc"));
    }

    void answersKeepTheOrderOfRequests() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            for (int i = 0; i < 2; ++i) f.session->receive("GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
            f.session->receive("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            QVERIFY(!f.session->idle());
            f.answers.later[1]->respond(rpc::HttpResponse::text(200, "two"));
            QCOMPARE(test::takeOutput(*f.session), std::string());
            f.answers.later[0]->respond(rpc::HttpResponse::text(200, "one"));
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), echoed("one") + echoed("two") + kHello);
            QVERIFY(f.session->idle());
        });
    }
    void fewRequestsAreReadAhead() {
        Http1Fixture f;
        f.options.maxOpenRequests = 2;
        f.edge.runAndWait([&] {
            f.open();
            for (int i = 0; i < 4; ++i) f.session->receive("GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
            QCOMPARE(f.answers.later.size(), std::size_t{2});
            QVERIFY(!f.session->wantsInput());
            QVERIFY(!f.session->receiving());  // it is not the client that makes them wait
            f.answers.later[0]->respond({});
            test::takeOutput(*f.session);
            QCOMPARE(f.answers.later.size(), std::size_t{3});
            f.answers.later[1]->respond({});
            f.answers.later[2]->respond({});
            test::takeOutput(*f.session);
            QCOMPARE(f.answers.later.size(), std::size_t{4});
            QVERIFY(f.session->wantsInput());
        });
    }
    void otherThreadsAnswer() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            f.session->receive("GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
        });
        const int before = f.host.changes;
        f.answers.later[0]->respond(rpc::HttpResponse::text(200, "hello"));
        f.edge.runAndWait([&] {
            QVERIFY(f.host.changes > before);
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), kHello);
        });
    }
    void answerForAClientThatHasLeft() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            f.session->receive("GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
            f.session.reset();
        });
        const int before = f.host.changes;
        f.answers.later[0]->respond({});
        f.edge.runAndWait([&] { QCOMPARE(f.host.changes, before); });
    }

    void bodiesInPieces() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            for (int i = 0; i < 2; ++i) f.session->receive("GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
            const rpc::HttpExchangePtr first = f.answers.later[0];
            f.answers.later[1]->respond(rpc::HttpResponse::text(200, "hello"));
            int taken = 0;
            first->open({200, {{"a", "b"}}, {}});
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)),
                     std::string("HTTP/1.1 200 OK\r\nA: b\r\nTransfer-Encoding: chunked\r\n\r\n"));
            first->write("one piece, longer", [&] { ++taken; });
            QCOMPARE(test::takeOutput(*f.session, 5), std::string("11\r\none piece, longer\r\n"));
            QCOMPARE(taken, 1);
            first->write("2", {});
            first->finish();
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), "1\r\n2\r\n0\r\n\r\n" + kHello);
            QVERIFY(f.session->idle());
        });
    }
    void clientsThatLeaveAreKnown() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            for (int i = 0; i < 2; ++i) f.session->receive("GET /later HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            int left = 0;
            f.answers.later[0]->whenLeft([&] { ++left; });
            f.answers.later[1]->whenLeft([&] { ++left; });
            f.answers.later[0]->respond({});
            test::takeOutput(*f.session);
            f.session->inputEnded();
            QCOMPARE(left, 1);
            // HTTP/1.0 knows no chunks: the connection's end is that of the body.
            f.answers.later[1]->open({});
            f.answers.later[1]->write("text", {});
            f.answers.later[1]->finish();
            QVERIFY(test::takeOutput(*f.session).ends_with("\r\n\r\ntext"));
            QVERIFY(f.session->closing());
        });
    }

    void whatTheClientOwes() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            QVERIFY(!f.session->receiving());
            f.session->receive("POST /ech");
            QVERIFY(f.session->receiving());
            f.session->receive("o HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\na");
            QVERIFY(f.session->receiving());
            f.session->receive("b");
            QVERIFY(!f.session->receiving());
        });
    }
    void clientThatSendsNoMoreIsStillAnswered() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            f.session->receive(
                "GET /later HTTP/1.1\r\nHost: x\r\n\r\nPOST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n");
            f.session->inputEnded();
            QVERIFY(!f.session->closing());
            f.answers.later[0]->respond(rpc::HttpResponse::text(200, "hello"));
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), last("200 OK", "hello"));
            QVERIFY(f.session->closing());
        });
    }
    void drainedSessionAnswersWhatIsOpen() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            f.session->receive("GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
            f.session->drain();
            f.session->receive("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            QVERIFY(!f.session->closing());
            f.answers.later[0]->respond(rpc::HttpResponse::text(200, "hello"));
            QCOMPARE(test::withoutDates(test::takeOutput(*f.session)), last("200 OK", "hello"));
            QVERIFY(f.session->closing());
            f.open();
            f.session->drain();
            QVERIFY(f.session->closing());
        });
    }
    void responsesTellTheTime() {
        Http1Fixture f;
        f.edge.runAndWait([&] {
            f.open();
            f.session->receive("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            const QString text = QString::fromStdString(test::takeOutput(*f.session));
            const QRegularExpression date(
                "\r\nDate: (Mon|Tue|Wed|Thu|Fri|Sat|Sun), \\d\\d [A-Z][a-z]{2} \\d{4} "
                "\\d\\d:\\d\\d:\\d\\d GMT\r\n");
            QVERIFY(text.contains(date));
        });
    }
};
RAFTARIUM_TEST_CLASS(TestHttp1)
#include "test_http1.moc"
