// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The members' traffic with each other: what the peer port answers to a member of etcd, and to one of ours.

#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/rpc/edge/edge_server.h"
#include "cluster/server/rpc/peers/join_cluster.h"
#include "cluster/server/rpc/peers/stream_frames.h"
#include "cluster/server/wire/message_codec.h"
#include "proto/etcd/lease.pb.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/peer_client.h"
#include "tests/server/rpc/served_node.h"

#include <QTest>

#include <atomic>

using namespace raftarium;
using test::introduction;
using test::PeerClient;
using test::ServedNode;

namespace {

const std::string kSelf = base::hexId(test::FakeNode::kId);

std::string post(const std::string& path, const std::string& headers, const std::string& body) {
    return "POST " + path + " HTTP/1.1\r\n" + headers +
           "Connection: close\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}
std::string getText(const std::string& path, const std::string& headers) {
    return "GET " + path + " HTTP/1.1\r\n" + headers + "\r\n";
}

raft::Message heartbeat(std::uint64_t from) {
    raft::Message message;
    message.type = raft::MessageType::heartbeat;
    message.from = from;
    message.to = test::FakeNode::kId;
    message.term = 3;
    return message;
}

// "412 cluster ID mismatch": the status, and the text of a refusal.
QByteArray outcome(const std::string& response) {
    const std::size_t body = response.find("\r\n\r\n");
    if (response.size() < 12 || body == std::string::npos) return "no response: " + QByteArray::fromStdString(response);
    return QByteArray::fromStdString(response.substr(9, 3) + ' ' + response.substr(body + 4)).trimmed();
}

// A member 2 that is asked for its streams, and lets the test write them.
class SecondMember {
public:
    explicit SecondMember(ServedNode& served, bool known = true) : m_port(test::freePort()) {
        m_routes.addTakeover("GET", "/raft/stream/message/",
                             [this](const rpc::HttpRequest& request, rpc::ProtocolHost&) {
                                 asked = request.target;
                                 headers = request.headers;
                                 ++streams;
                                 return rpc::HttpResponse::error(status, "refused");
                             });
        m_routes.addTakeover("GET", "/raft/stream/msgapp/", [](const rpc::HttpRequest&, rpc::ProtocolHost&) {
            return rpc::HttpResponse::error(404, "later");
        });
        m_routes.add("/raft", {"POST"}, [this](const rpc::HttpExchangePtr& exchange) {
            const auto message = wire::decodeMessage(exchange->request().body);
            if (message && message->type == raft::MessageType::heartbeatResp) ++posted;
            exchange->respond({204, {}, {}});
        });
        m_edge.start();
        m_server.emplace(m_edge, nullptr, nullptr, rpc::EdgeLimits(), rpc::Http1Options(), [](const std::string&) {});
        rpc::EdgePort port;
        port.url = url();
        port.address = *base::Url::parse(url());
        port.grpc = false;
        port.routes = &m_routes;
        port.policy = &m_policy;
        if (!m_server->open(port, {})) qFatal("cannot listen");
        m_server->begin();
        if (known) served.transport().setPeer(2, {url()});
    }
    ~SecondMember() {
        static_cast<void>(m_server->end(60 * base::kSecond));
        m_edge.stop();
    }
    std::string url() const { return "http://127.0.0.1:" + std::to_string(m_port); }

    std::atomic<int> status{404};
    std::atomic<int> streams{0}, posted{0};
    std::string asked;
    rpc::HttpHeaders headers;

private:
    int m_port;
    rpc::EdgeThread m_edge{"second"};
    rpc::HttpRoutes m_routes;
    rpc::HttpPolicy m_policy;
    std::optional<rpc::EdgeServer> m_server;
};

}  // namespace

class TestPeerApi : public QObject {
    Q_OBJECT
private slots:
    // Statuses and texts are etcd's, by which its members know what to do.
    void streamsAreRefusedAsInEtcd_data() {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("headers");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char* name, const char* from, const std::string& headers, const char* expected) {
            QTest::newRow(name) << QByteArray(from) << QByteArray::fromStdString(headers) << QByteArray(expected);
        };
        const std::string cluster = base::hexId(test::FakeNode::kClusterId);
        row("other cluster", "2", introduction("1"), "412 cluster ID mismatch");
        row("other member", "2", introduction(cluster, "3"), "412 to field mismatch");
        row("etcd 2", "2", introduction(cluster, kSelf, "2.3.0"), "412 incompatible version");
        row("no version", "2", "Host: x\r\nX-Etcd-Cluster-ID: " + cluster + "\r\n", "412 incompatible version");
        row("removed", "9", introduction(), "410 member 9 was removed from the cluster");
        row("unknown", "7", introduction(), "404 error sender not found");
        row("itself", kSelf.c_str(), introduction(), "404 invalid from");
        row("nobody", "0", introduction(), "404 invalid from");
        row("no id", "zz", introduction(), "404 invalid from");
        row("log writer", "ffffffffffffffff", introduction(), "404 invalid from");
    }
    void streamsAreRefusedAsInEtcd() {
        QFETCH(QByteArray, from);
        QFETCH(QByteArray, headers);
        QFETCH(QByteArray, expected);
        ServedNode served;
        for (const char* path : {"/raft/stream/message/", "/raft/stream/msgapp/"})
            QCOMPARE(
                outcome(PeerClient::ask(served.peerUrl(), getText(path + from.toStdString(), headers.toStdString()))),
                expected);
    }

    // A member that says it has no data, but was published before, has lost what it promised.
    void aKnownMemberDoesNotStartAnew_data() {
        QTest::addColumn<bool>("firstStart");
        QTest::addColumn<bool>("published");
        QTest::addColumn<QByteArray>("begins");
        QTest::newRow("first start of a new one") << true << false << QByteArray("HTTP/1.1 200");
        QTest::newRow("first start of a known one") << true << true << QByteArray("HTTP/1.1 409");
        QTest::newRow("restart of a known one") << false << true << QByteArray("HTTP/1.1 200");
    }
    void aKnownMemberDoesNotStartAnew() {
        QFETCH(bool, firstStart);
        QFETCH(bool, published);
        QFETCH(QByteArray, begins);
        ServedNode served;
        served.node().secondIsPublished = published;
        served.transport().setPeer(2, {"http://127.0.0.1:1"});
        PeerClient client(served.peerUrl());
        client.send(getText("/raft/stream/message/2", introduction() + (firstStart ? "X-First-Start: 1\r\n" : "")));
        const QByteArray response = QByteArray::fromStdString(client.readUntil("\r\n\r\n"));
        QVERIFY2(response.startsWith(begins), response);
        if (begins.endsWith("409"))
            QVERIFY(client.readToEnd().find("member 2 has already been bootstrapped") != std::string::npos);
    }

    void whoHasJustStartedCannotTell() {
        ServedNode served;
        served.node().isBehind = true;
        served.transport().setPeer(2, {"http://127.0.0.1:1"});
        const std::string first = getText("/raft/stream/message/2", introduction() + "X-First-Start: 1\r\n");
        QCOMPARE(outcome(PeerClient::ask(served.peerUrl(), first)),
                 QByteArray("404 this member is still starting; try again"));
        served.node().isBehind = false;
        PeerClient client(served.peerUrl());
        client.send(first);
        QVERIFY(client.readUntil("\r\n\r\n").starts_with("HTTP/1.1 200"));
    }

    // A copied cluster has the ids of the first one; its messages are for its own members only.
    void noCallCrossesBetweenCopies_data() {
        QTest::addColumn<QByteArray>("own");
        QTest::addColumn<QByteArray>("theirs");
        QTest::newRow("from the first to the copy") << QByteArray("copy") << QByteArray();
        QTest::newRow("from the copy to the first") << QByteArray() << QByteArray("copy");
        QTest::newRow("between two copies") << QByteArray("copy") << QByteArray("other");
        QTest::newRow("within a copy") << QByteArray("copy") << QByteArray("copy");
    }
    void noCallCrossesBetweenCopies() {
        QFETCH(QByteArray, own);
        QFETCH(QByteArray, theirs);
        const bool within = own == theirs;
        ServedNode served([&](node::Config& config) { config.instanceToken = own.toStdString(); });
        const std::string headers =
            introduction() + (theirs.isEmpty() ? "" : "X-Instance: " + theirs.toStdString() + "\r\n");
        std::string body;
        wire::encodeMessage(heartbeat(2), body);
        const auto ask = [&](const std::string& request) {
            return outcome(PeerClient::ask(served.peerUrl(), request));
        };
        QVERIFY(ask(post("/raft", headers, body)).startsWith(within ? "204" : "412 this cluster was copied"));
        QCOMPARE(served.node().received().size(), within ? 1U : 0U);
        QVERIFY(ask(getText("/members", headers)).startsWith(within ? "200" : "412 this cluster was copied"));
        QVERIFY(ask(post("/leases", headers, {})).startsWith(within ? "404" : "412 this cluster was copied"));
        QVERIFY(ask(post("/raft/snapshot", headers, {})).startsWith(within ? "400" : "412 this cluster was copied"));
        QVERIFY(
            ask(getText("/raft/stream/message/7", headers)).startsWith(within ? "404" : "412 this cluster was copied"));
    }

    void messagesByThemselves() {
        ServedNode served;
        std::string body;
        wire::encodeMessage(heartbeat(2), body);
        const auto ask = [&](const std::string& request) {
            return outcome(PeerClient::ask(served.peerUrl(), request));
        };
        QCOMPARE(ask(post("/raft", introduction(), body)), QByteArray("204"));
        QCOMPARE(ask(post("/raft", introduction() + "X-Incarnation: 77\r\nX-Message-Counter: 101\r\n", body)),
                 QByteArray("204"));
        const auto ids = served.node().receivedIds();
        QCOMPARE(ids.size(), 2U);
        QVERIFY((ids[0] == node::MessageId{2, 0, 0}) && (ids[1] == node::MessageId{2, 77, 101}));
        QCOMPARE(ask(post("/raft", introduction(), "\xff\xff")), QByteArray("400 error unmarshalling raft message"));
        QCOMPARE(ask(post("/raft", introduction("5"), body)), QByteArray("412 cluster ID mismatch"));
        body.clear();
        wire::encodeMessage(heartbeat(9), body);
        QCOMPARE(ask(post("/raft", introduction(), body)),
                 QByteArray("403 cannot process message from removed member"));
        QCOMPARE(served.node().received().size(), 2U);
    }

    // What this member sends goes over the stream that the other one has opened; without one, by requests.
    void messagesAreSent() {
        ServedNode served;
        SecondMember second(served);
        QTRY_VERIFY_WITH_TIMEOUT(second.streams > 0, 60'000);  // this one asks for its messages, too
        QCOMPARE(second.asked, "/raft/stream/message/" + kSelf);
        raft::Message message = heartbeat(test::FakeNode::kId);
        message.type = raft::MessageType::heartbeatResp;
        message.to = 2;
        served.send(message, 5);
        QTRY_VERIFY_WITH_TIMEOUT(second.posted == 1, 60'000);

        for (const bool ours : {false, true}) {
            PeerClient client(served.peerUrl());
            client.send(getText("/raft/stream/message/2", introduction() + (ours ? "X-Incarnation: 7\r\n" : "")));
            const std::string head = client.readUntil("\r\n\r\n");
            QVERIFY(head.starts_with("HTTP/1.1 200 OK\r\n"));
            served.send(message, 6);
            std::string frame;
            rpc::FrameWriter(rpc::StreamKind::messages, ours).add(message, 6, frame);
            QVERIFY(client.readUntil(frame).ends_with(frame));
        }
        QCOMPARE(second.posted.load(), 1);
    }

    // A member whose log is empty, or that was away for long, knows nobody who has joined since; one of them may lead.
    void aSenderThatIsNotKnownIsAnswered_data() {
        QTest::addColumn<bool>("stream");
        QTest::newRow("a message by itself") << false;
        QTest::newRow("a stream") << true;
    }
    void aSenderThatIsNotKnownIsAnswered() {
        QFETCH(bool, stream);
        ServedNode served;
        SecondMember second(served, false);
        std::string body;
        wire::encodeMessage(heartbeat(2), body);
        const auto tell = [&](const std::string& urls) {
            const std::string headers = introduction() + "X-PeerURLs: " + urls + "\r\n";
            return outcome(PeerClient::ask(
                served.peerUrl(), stream ? getText("/raft/stream/message/2", headers) : post("/raft", headers, body)));
        };
        const QByteArray expected = stream ? "404 error sender not found" : "204";
        for (const char* bad : {"", ",", "nonsense", "ftp://x"}) QCOMPARE(tell(bad), expected);
        QCOMPARE(tell("nonsense," + second.url()), expected);
        QTRY_VERIFY_WITH_TIMEOUT(second.streams > 0, 60'000);
        raft::Message answer = heartbeat(test::FakeNode::kId);
        answer.type = raft::MessageType::heartbeatResp;
        answer.to = 2;
        served.send(answer, 5);
        QTRY_VERIFY_WITH_TIMEOUT(second.posted == 1, 60'000);
    }

    // The name of the test is what etcd's member does when it hears this.
    void aRemovedMemberIsToldSo() {
        std::atomic<bool> told{false};
        ServedNode served;
        served.transport().onRemoved([&told] { told = true; });
        SecondMember second(served);
        second.status = 410;
        QTRY_VERIFY_WITH_TIMEOUT(told.load(), 60'000);
    }

    void whoJoinsAsksUntilItIsKnown() {
        // A member that has not applied the entry yet which adds the one that asks.
        std::atomic<int> asked{0}, lagging{0};
        std::atomic<std::uint64_t> newId{9};
        rpc::HttpRoutes routes;
        routes.add("/members", {"GET"}, [&](const rpc::HttpExchangePtr& exchange) {
            std::vector<node::Member> members = {{1, "n1", {"http://127.0.0.1:1"}, {}, false}};
            if (++asked > 2) members.push_back({2, "", {"http://127.0.0.1:2"}, {}, false});
            members.push_back(lagging-- > 0
                                  ? node::Member{4, "n4", {"http://127.0.0.1:4"}, {"http://127.0.0.1:5"}, false}
                                  : node::Member{newId, "", {"http://127.0.0.1:4"}, {}, false});
            auto response = rpc::HttpResponse::json(200, node::membersToJson(members) + '\n');
            response.headers.emplace_back("x-etcd-cluster-id", "5");
            exchange->respond(std::move(response));
        });
        routes.add("/version", {"GET"}, [](const rpc::HttpExchangePtr& exchange) {
            exchange->respond(rpc::HttpResponse::json(200, R"({"etcdserver":"3.4.23","etcdcluster":"3.4.0"})"));
        });
        const std::string url = "http://127.0.0.1:" + std::to_string(test::freePort());
        const rpc::HttpPolicy policy{};
        rpc::EdgeThread edge("member");
        rpc::EdgeServer server(edge, nullptr, nullptr, rpc::EdgeLimits(), rpc::Http1Options(),
                               [](const std::string&) {});
        rpc::EdgePort port;
        port.address = *base::Url::parse(url);
        port.grpc = false;
        port.routes = &routes;
        port.policy = &policy;
        QVERIFY(server.open(port, {}).ok());
        edge.start();
        server.begin();
        node::Config config;
        config.initialAdvertisePeerUrls = {"http://127.0.0.1:2"};
        config.initialCluster = {{"n1", {url}}, {"n2", {"http://127.0.0.1:2"}}};
        const auto known = rpc::fetchMembership(config);
        QVERIFY2(known.ok(), known.ok() ? "" : known.error().text.c_str());
        QCOMPARE(asked.load(), 3);
        QCOMPARE(known->clusterId, std::uint64_t{5});
        QCOMPARE(known->clusterVersion, std::string("3.4.0"));
        QVERIFY(known->members.contains(2));
        // One that nobody knows gets the answer all the same; the start says what is wrong.
        config.initialAdvertisePeerUrls = {"http://127.0.0.1:3"};
        const auto unknown = rpc::fetchMembership(config);
        QVERIFY(unknown.ok());
        QVERIFY(unknown->members.contains(2));

        // The first peer still lists a wiped member's old ID. A peer that has only missed its start must not win.
        config.initialAdvertisePeerUrls = {"http://127.0.0.1:4"};
        config.initialCluster = {{"n1", {url}}, {"n2", {url}}};
        lagging = 1;
        QVERIFY(rpc::fetchMembership(config)->members.contains(9));
        lagging = 1;
        newId = 4;
        QVERIFY(!rpc::fetchMembership(config)->members.at(4).clientUrls.empty());
        QVERIFY(server.end(60 * base::kSecond));
        edge.stop();
    }

    void questionsOfOtherMembers() {
        ServedNode served;
        const auto ask = [&](const std::string& request) { return PeerClient::ask(served.peerUrl(), request); };
        const std::string members = ask(getText("/members", "Host: x\r\n"));
        QVERIFY(members.find("X-Etcd-Cluster-Id: " + base::hexId(test::FakeNode::kClusterId)) != std::string::npos);
        QVERIFY(members.find(R"("name":"n1")") != std::string::npos);
        QVERIFY(ask(getText("/version", "Host: x\r\n")).find(R"("etcdcluster":"3.4.0")") != std::string::npos);
        QVERIFY(ask(getText("/raft/probing", "Host: x\r\n")).find(R"("OK":true,"Now":)") != std::string::npos);
        QCOMPARE(outcome(ask(getText("/downgrade/enabled", "Host: x\r\n"))), QByteArray("200 false"));
        const auto hash = [&](const std::string& body) {
            return outcome(ask("GET /members/hashkv HTTP/1.1\r\nHost: x\r\nContent-Length: " +
                               std::to_string(body.size()) + "\r\n\r\n" + body));
        };
        QVERIFY(hash(R"({"revision":1})").contains(R"("revision":1,"raft_term":)"));
        QVERIFY(hash(R"({"revision":99})").contains("mvcc: required revision is a future revision"));
        QCOMPARE(hash("x"), QByteArray("400 error unmarshalling request"));
        for (const auto& [cluster, status] : {std::pair{std::string("1234"), QByteArray("412 cluster ID mismatch")},
                                              std::pair{base::hexId(test::FakeNode::kClusterId), QByteArray("200 ")}})
            QVERIFY(outcome(ask("GET /members/hashkv HTTP/1.1\r\nHost: x\r\nX-Etcd-Cluster-ID: " + cluster +
                                "\r\nContent-Length: 2\r\n\r\n{}"))
                        .startsWith(status));
    }

    void whatOnlyTheLeaderAnswers() {
        ServedNode served;
        const auto ask = [&](const std::string& path, const std::string& body) {
            return PeerClient::ask(served.peerUrl(), post(path, introduction(), body));
        };
        etcdserverpb::LeaseKeepAliveRequest renew;
        renew.set_id(1);
        leasepb::LeaseInternalRequest timeLeft;
        timeLeft.mutable_leasetimetoliverequest()->set_id(1);
        QCOMPARE(outcome(ask("/leases", renew.SerializeAsString())), QByteArray("404 lease not found"));
        QCOMPARE(outcome(ask("/leases/internal", timeLeft.SerializeAsString())), QByteArray("404 lease not found"));
        QCOMPARE(outcome(ask("/members/promote/x", {})), QByteArray("404 member x not found in cluster"));
        // Not the leader: says who is, to those who look.
        served.node().leader = 0xabc;
        const std::string elsewhere = ask("/leases/internal", timeLeft.SerializeAsString());
        QCOMPARE(outcome(elsewhere), QByteArray("400 not a primary lessor"));
        QVERIFY(elsewhere.find("X-Leader: abc\r\n") != std::string::npos);
        // Leads for all it knows, but no majority says so.
        served.node().leader = test::FakeNode::kId;
        served.node().refuseReads = true;
        QVERIFY(outcome(ask("/leases/internal", timeLeft.SerializeAsString())).startsWith("400"));
    }
};

RAFTARIUM_TEST_CLASS(TestPeerApi)
#include "test_peer_api.moc"
