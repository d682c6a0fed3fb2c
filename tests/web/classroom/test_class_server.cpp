// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests use the server of a live class through real sockets on loopback.
#include "cluster/web/classroom/class_server.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"
#include "tests/web/classroom/http_student.h"

#include <QTest>

#include <atomic>
#include <deque>
#include <thread>

namespace raftarium::classroom {

class TestClassServer : public QObject {
    Q_OBJECT

    std::unique_ptr<BallotBox> m_ballots;
    std::unique_ptr<ClassServer> m_server;
    int m_port = 0;

    test::HttpStudent visitor() const { return test::HttpStudent(QString::fromStdString(m_server->url())); }
    test::HttpStudent student() const {
        test::HttpStudent joined = visitor();
        joined.join();
        return joined;
    }

private slots:
    void init() {
        m_port = test::freePort();
        m_ballots = std::make_unique<BallotBox>();
        m_server = ClassServer::start({.port = m_port}, *m_ballots).value();
        m_ballots->open(1, 3);
    }
    void cleanup() {
        m_server.reset();
        QVERIFY(!test::LoopbackSocket(m_port).connected);
    }

    void eachStudentHasOneVotePerRound() {
        const test::HttpStudent a = student(), b = student();
        for (const int choice : {0, 2, 2}) QCOMPARE(a.vote(1, 1, choice), 200);
        QCOMPARE(b.vote(1, 1, 0), 200);
        QCOMPARE(b.vote(1, 2, 1), 409);
        QCOMPARE(b.vote(2, 1, 1), 409);
        QCOMPARE(b.vote(1, 1, 3), 400);
        QCOMPARE(b.vote(1, 1, -1), 400);
        QCOMPARE(visitor().vote(1, 1, 1), 401);
        m_ballots->openSecondRound();
        QCOMPARE(b.vote(1, 1, 1), 409);
        QCOMPARE(b.vote(1, 2, 1), 200);
        QVERIFY(m_ballots->close() == (Totals{{{1, 0, 1}, {0, 1, 0}}}));
        for (const int round : {0, 1, 2}) QCOMPARE(a.vote(1, round, 1), 409);
    }

    void exactlyTheAcknowledgedVotesCount() {
        std::atomic<int> sent = 0, acknowledged = 0;
        std::thread voting([&] {
            for (; sent < int{kMaxStudents}; ++sent) acknowledged += student().vote(1, 1, 0) == 200 ? 1 : 0;
        });
        while (sent < 100) std::this_thread::yield();
        const Totals totals = m_ballots->close();
        voting.join();
        QCOMPARE(totals[0].at(0), acknowledged.load());
    }

    void aFullClassReplacesOnlyAbsentStudentsWithoutAVote() {
        for (std::size_t i = 0; i < kMaxStudents; ++i) QVERIFY(m_ballots->join(std::to_string(i), 0));
        for (std::size_t i = 1; i < kMaxStudents; ++i) m_ballots->vote(std::to_string(i), 1, 1, 0);
        QVERIFY(!m_ballots->join("early", base::kSecond));
        QVERIFY(m_ballots->join("late", INT64_MAX / 2) && !m_ballots->markPresent("0", 0));
        QCOMPARE(visitor().join(), 409);
    }

    void badRequestsAreRejected() {
        test::HttpStudent client = student();
        QCOMPARE(client.request("POST", "/vote", QByteArray(257, ' ')).status, 413);
        QCOMPARE(client.request("GET", "/", {}, "X: " + QByteArray(8192, 'x') + "\r\n").status, 431);
        QCOMPARE(client.request("POST", "/join", {}, "Origin: http://other.example\r\n").status, 403);
        QCOMPARE(client.request("OPTIONS", "/vote").status, 405);
        QCOMPARE(client.request("GET", "/poll?after=x").status, 400);
        for (const char* body : {"", "[]", "{", R"({"question":1,"round":1,"choice":4294967296})"})
            QCOMPARE(client.request("POST", "/vote", body).status, 400);
        for (const char* route : {"/../cluster.json", "/player/", "/metrics", "/v3/kv/put"})
            QCOMPARE(client.request("GET", route).status, 404);
        const test::HttpStudent ofEarlierClass(QStringLiteral("http://127.0.0.1:%1/000000").arg(m_port));
        QVERIFY(ofEarlierClass.request("GET", "/poll?after=0").head.toLower().contains("x-class-ended"));
        client.host = "other.example";
        QCOMPARE(client.request("GET", "/").status, 421);
        const test::LoopbackSocket http2(m_port);
        http2.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        QVERIFY(http2.readAll().startsWith("HTTP/1.1 505"));
        QVERIFY(!ClassServer::start({.port = m_port}, *m_ballots).ok());
    }

    void aTypedAddressWorksInLowerCase() {
        const test::HttpStudent typed(visitor().url.toString().toLower());
        QCOMPARE(typed.request("GET", "").status, 302);
        const auto page = typed.request("GET", "/");
        QVERIFY(page.body.contains("connect-src 'self'") && !page.head.contains("Access-Control"));
    }

    void aProxyMayUseThePublicAddress() {
        m_server.reset();
        m_server = ClassServer::start({.port = m_port, .publicUrl = "https://class.example/raft"}, *m_ballots).value();
        QVERIFY(m_server->url().starts_with("https://class.example/raft/"));
        test::HttpStudent proxy(QStringLiteral("http://127.0.0.1:%1/%2").arg(m_port).arg(visitor().url.fileName()));
        proxy.host = "class.example";
        QCOMPARE(proxy.request("POST", "/join", {}, "Origin: https://class.example\r\n").status, 200);
    }

    void guessingAndFloodingDoNotAffectOtherStudents() {
        const test::HttpStudent quiet = student(), noisy = student(),
                                guesser(QStringLiteral("http://127.0.0.1:%1/000000").arg(m_port));
        const auto isLimited = [](const auto& attempt) {
            for (int i = 0; i < 1000; ++i)
                if (attempt() == 429) return true;
            return false;
        };
        QVERIFY(isLimited([&] { return noisy.vote(1, 1, 0); }));
        QVERIFY(isLimited(
            [&] { return guesser.request("GET", "/").status == 429 ? visitor().request("GET", "").status : 0; }));
        QCOMPARE(quiet.vote(1, 1, 1), 200);
    }

    void slowClientsLoseTheirConnections() {
        std::deque<test::LoopbackSocket> slow;
        while (slow.size() < kMaxConnections + 20) slow.emplace_back(m_port).write("GET / HTTP/1.1\r\n");
        QCOMPARE(student().vote(1, 1, 0), 200);
        // Writing to a closed connection fails by the second attempt.
        QVERIFY(std::ranges::count_if(slow, [](const auto& each) { return !each.write("X") || !each.write("Y"); }) >=
                20);

        const test::LoopbackSocket neverReads(m_port);
        neverReads.write(
            ("GET " + visitor().url.path().toUtf8() + "/ HTTP/1.1\r\nHost: localhost\r\n\r\n").repeated(400));
        for (const test::LoopbackSocket& each : slow) QCOMPARE(each.readAll(), QByteArray());
        QVERIFY(QTest::qWaitFor([&] { return !neverReads.write("\r\n"); }, 60'000));
    }
};

RAFTARIUM_TEST_CLASS(TestClassServer)

}  // namespace raftarium::classroom

#include "test_class_server.moc"
