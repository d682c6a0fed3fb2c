// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests send pipeline, snapshot and other requests to a fake member through its proxy.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "cluster/server/rpc/edge/socket_address.h"
#include "cluster/server/rpc/notes/note.h"
#include "cluster/server/wire/message_codec.h"
#include "tests/control/proxy/proxy_fixture.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"

#include <future>
#include <poll.h>
#include <unistd.h>

using namespace raftarium;

class TestProxyRequests : public QObject {
    Q_OBJECT
    using Indexes = std::vector<raft::Index>;

    static raft::Message vote(raft::Index index, raft::NodeId from = 1) {
        return test::peerMessage(raft::MessageType::vote, from, 2, index);
    }
    static std::string snapshotBody(std::size_t dataBytes) {
        raft::Message message = test::peerMessage(raft::MessageType::snap, 1, 2, 0);
        message.snapshot = std::make_shared<const raft::Snapshot>(raft::Snapshot{{}, {{}, 40, 3}});
        std::string body;
        base::putFixed64Be(body, wire::encodedMessageSize(message));
        wire::encodeMessage(message, body);
        for (std::size_t i = 0; i < dataBytes; ++i) body += static_cast<char>(i % 251);
        return body;
    }
    static int connectTo(const rpc::SocketAddress& address) {
        const int made = socket(address.family(), SOCK_STREAM | SOCK_CLOEXEC, 0);
        return made >= 0 && ::connect(made, address.get(), address.length) == 0 ? made : -1;
    }
    static std::unique_ptr<test::FakeMember> memberWithoutProxy(raft::NodeId id) {
        return std::make_unique<test::FakeMember>(id, "http://127.0.0.1:" + std::to_string(test::freePort()),
                                                  tls::Settings());
    }
    int post(const raft::Message& message) { return m_a->member->post(m_b->url, message).status; }
    int upload(const std::string& body) {
        return m_a->member->request(m_b->url, "POST", "/raft/snapshot", body).status;
    }

    QTemporaryDir m_directory;
    std::unique_ptr<test::ProxiedMember> m_a, m_b;

private slots:
    void init() {
        m_a = std::make_unique<test::ProxiedMember>(1, m_directory);
        m_b = std::make_unique<test::ProxiedMember>(2, m_directory);
    }
    void cleanup() {
        m_a.reset();
        m_b.reset();
    }

    void theSendersProxyHoldsPipelineMessages() {
        QVERIFY(test::setLink(*m_a, *m_b, {.hold = true}));
        for (const raft::Index index : Indexes{1, 2, 3}) QCOMPARE(post(vote(index)), 204);
        const std::vector<telemetry::Message> held = m_a->admin->held();
        QCOMPARE(held.size(), 3U);
        QVERIFY(m_b->admin->held().empty() && m_b->member->received().empty());
        client::ControlClient& control = m_a->admin->control();
        QVERIFY(control.resolveHeld(held[2].key, telemetry::HeldAction::duplicate).ok());
        QVERIFY(control.resolveHeld(held[1].key, telemetry::HeldAction::drop).ok());
        QVERIFY(control.resolveHeld({}, telemetry::HeldAction::deliver).ok());
        PROXY_AWAIT(m_b->admin->all<telemetry::MessageReceived>().size() == 3);
        QCOMPARE(test::indexesOf(m_b->member->received()), (Indexes{3, 3, 1}));
        QVERIFY(m_b->admin->all<telemetry::MessageReceived>()[2].message == held[0]);
        PROXY_AWAIT(m_a->admin->all<telemetry::MessageSent>().size() == 3);
        QCOMPARE(m_a->observed().size(), 3U);
    }

    void aCutAtEitherEndStopsOneDirection() {
        QVERIFY(m_b->admin->control().setLinkFaults({{1, 2, true}}).ok());
        QCOMPARE(post(vote(1)), 204);
        PROXY_AWAIT(m_b->admin->all<telemetry::MessageDropped>().size() == 1);
        QVERIFY(test::setLink(*m_a, *m_b, {.cut = true}));
        QCOMPARE(post(vote(2)), 204);
        PROXY_AWAIT(m_a->admin->all<telemetry::MessageDropped>().size() == 1);
        QCOMPARE(upload(snapshotBody(10)), 503);
        QVERIFY(m_b->member->received().empty() && m_b->member->snapshots().empty());
        QCOMPARE(m_b->member->post(m_a->url, test::peerMessage(raft::MessageType::vote, 2, 1, 3)).status, 204);
        QCOMPARE(m_a->member->received().size(), 1U);
    }

    void theReceiverAppliesTheFaultsOfASenderWithoutAProxy() {
        QVERIFY(m_b->admin->control().setLinkFaults({{.from = 9, .to = 2, .hold = true}}).ok());
        QCOMPARE(memberWithoutProxy(9)->post(m_b->url, vote(1, 9)).status, 204);
        QCOMPARE(m_b->admin->held().size(), 1U);
        QVERIFY(m_b->admin->control().clearLinkFaults().ok());
        PROXY_AWAIT(m_b->member->received().size() == 1);
    }

    void aHeldSnapshotArrivesWholeWhenItIsReleased() {
        QVERIFY(test::setLink(*m_a, *m_b, {.hold = true}));
        const std::string body = snapshotBody(3 << 20);
        auto status = std::async(std::launch::async, [&] { return upload(body); });
        PROXY_AWAIT(m_a->admin->held().size() == 1);
        QVERIFY(m_b->member->snapshots().empty());
        QVERIFY(m_a->admin->control().resolveHeld({}, telemetry::HeldAction::duplicate).ok());
        QCOMPARE(status.get(), 204);
        QVERIFY(m_b->member->snapshots() == std::vector{body});
        PROXY_AWAIT(m_b->admin->all<telemetry::MessageReceived>().size() == 1);
        QCOMPARE(m_b->observed()[0].message.snapshot->metadata.index, 40U);
    }

    void aHeldSnapshotIsNotBuffered() {
        QVERIFY(test::setLink(*m_a, *m_b, {.hold = true}));
        const int sender = connectTo(*rpc::SocketAddress::ofIp("127.0.0.1", base::Url::parse(m_b->url)->port));
        const auto closeSender = qScopeGuard([sender] { close(sender); });
        const std::string head =
            "POST /raft/snapshot HTTP/1.1\r\nHost: b\r\nContent-Length: 9000000000\r\n\r\n" + snapshotBody(0);
        QVERIFY(send(sender, head.data(), head.size(), MSG_NOSIGNAL) > 0);
        PROXY_AWAIT(m_a->admin->held().size() == 1);
        const std::string block(1 << 20, 'x');
        ssize_t accepted = 0;
        for (pollfd writable{sender, POLLOUT, 0}; poll(&writable, 1, 200) > 0;) {
            const ssize_t count = send(sender, block.data(), block.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
            accepted += count;
            QVERIFY(count > 0 && accepted < 128 << 20);  // the kernel's buffers take some megabytes
        }
    }

    void otherRequestsPassUnlessTheirLinkIsCut() {
        const auto ask = [this] { return m_a->member->request(m_b->url, "GET", "/members/hashkv?a=1", "{}"); };
        QCOMPARE(ask().body, "1 GET /members/hashkv?a=1{}");
        QCOMPARE(m_a->member->request(m_b->url, "GET", "/unknown").status, 404);
        QVERIFY(test::setLink(*m_a, *m_b, {.cut = true}));
        QCOMPARE(ask().status, 503);
        QVERIFY(test::setLink(*m_a, *m_b, {}) && test::setLink(*m_b, *m_a, {.cut = true}));
        QCOMPARE(ask().status, 503);
        QVERIFY(test::setLink(*m_b, *m_a, {}));
        QCOMPARE(ask().body, "3 GET /members/hashkv?a=1{}");  // only the second lost request reached the member
    }

    void aRemovedMemberLearnsOfItsRemoval() {
        const auto removed = memberWithoutProxy(test::FakeMember::kRemovedMember);
        const auto stream = removed->request(m_b->url, "GET", "/raft/stream/message/dead");
        QCOMPARE(stream.status, 410);
        QCOMPARE(stream.serverVersion, "3.5.0");
        QCOMPARE(removed->post(m_b->url, vote(1, test::FakeMember::kRemovedMember)).status, 403);
    }

    void messagesForAMemberThatIsNotListeningAreDropped() {
        m_b->member.reset();
        QCOMPARE(post(vote(1)), 204);  // an error would make etcd consider the member inactive
        QCOMPARE(upload(snapshotBody(10)), 502);
        QCOMPARE(m_a->member->request(m_b->url, "GET", "/raft/stream/message/1").status, 0);
        PROXY_AWAIT(m_b->admin->all<telemetry::MessageDropped>().size() == 2);
        QVERIFY(m_b->observed().empty());
        m_b->member = std::make_unique<test::FakeMember>(2, m_b->options.targetUrl, tls::Settings());
        QCOMPARE(post(vote(2)), 204);
    }

    void malformedInputAffectsOnlyItsConnection() {
        QCOMPARE(m_a->member->request(m_b->url, "POST", "/raft", "\xff\xff").status, 400);
        QCOMPARE(post(test::peerMessage(raft::MessageType::vote, 1, 7, 1)), 412);
        QCOMPARE(m_a->member->request(m_b->url, "GET", "/raft/stream/message/xyz").status, 404);
        for (const std::string& body : {std::string(20, '\xff'), std::string(20, '\0'), snapshotBody(0).substr(0, 12)})
            QCOMPARE(upload(body), 400);
        const int notes = connectTo(*rpc::SocketAddress::ofPath(rpc::noteSocketPath(m_b->options.notesDirectory, 2)));
        std::string garbage;
        base::putFixed64Be(garbage, 2);
        garbage += "\xff\xff";
        QVERIFY(send(notes, garbage.data(), garbage.size(), MSG_NOSIGNAL) > 0);
        QCOMPARE(recv(notes, garbage.data(), 1, 0), 0);
        close(notes);
        QCOMPARE(post(vote(1)), 204);
    }

    void startErrorsNameTheFlag() {
        const auto errorOf = [](const proxy::ProxyOptions& options) {
            const auto started = proxy::Proxy::start(options, evidence::NodeObserver::create, [](const auto&) {});
            return started ? QString() : QString::fromStdString(started.error().text);
        };
        proxy::ProxyOptions options = m_a->options;
        QVERIFY(errorOf(options).startsWith(QLatin1String("--listen")));
        options.listenUrl = "http://127.0.0.1:" + std::to_string(test::freePort());
        QVERIFY(errorOf(options).startsWith(QLatin1String("--notes-dir")));
        options.notesDirectory.clear();
        QVERIFY(errorOf(options).startsWith(QLatin1String("--admin-socket")));
        options.targetUrl = options.listenUrl;
        QVERIFY(errorOf(options).startsWith(QLatin1String("--target")));
    }
};

RAFTARIUM_TEST_CLASS(TestProxyRequests)
#include "test_proxy_requests.moc"
