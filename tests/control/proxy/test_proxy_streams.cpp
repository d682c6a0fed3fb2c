// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests send messages over the streams between two fake members, each behind its own proxy.
#include "cluster/common/tls/certificates.h"
#include "cluster/control/proxy/link_gate.h"
#include "cluster/control/proxy/process_watch.h"
#include "cluster/observe/history.h"
#include "tests/control/proxy/proxy_fixture.h"
#include "tests/runner/test_class.h"

#include <QProcess>

#include <csignal>
#include <set>

using namespace raftarium;

class TestProxyStreams : public QObject {
    Q_OBJECT
    using Indexes = std::vector<raft::Index>;
    using Type = raft::MessageType;

    static raft::Message append(raft::Index index) { return test::peerMessage(Type::app, 1, 2, index); }
    static raft::Message heartbeat(raft::Index index) { return test::peerMessage(Type::heartbeat, 1, 2, index); }
    void start(const tls::Settings& tls = {}, int pidOfB = 0) {
        m_a = std::make_unique<test::ProxiedMember>(1, m_directory, tls);
        m_b = std::make_unique<test::ProxiedMember>(2, m_directory, tls, pidOfB);
        QVERIFY(test::connectStreams(*m_a, *m_b));
    }

    QTemporaryDir m_directory;
    std::unique_ptr<test::ProxiedMember> m_a, m_b;

private slots:
    void cleanup() {
        m_a.reset();
        m_b.reset();
    }

    void bothEndsReportTheSameMessage() {
        start();
        m_a->member->send({append(5)});
        PROXY_AWAIT(m_b->member->received().size() == 1);
        QVERIFY(m_b->member->received()[0].entries == append(5).entries);
        PROXY_AWAIT(m_a->admin->all<telemetry::MessageSent>().size() == 1);
        PROXY_AWAIT(m_b->admin->all<telemetry::MessageReceived>().size() == 1);
        const telemetry::Message sent = m_a->admin->all<telemetry::MessageSent>()[0].message;
        QVERIFY(sent == m_b->admin->all<telemetry::MessageReceived>()[0].message);
        QVERIFY(sent.key.sender == 1 && sent.key.counter != 0 && sent.firstEntry == 6);
        QVERIFY(m_a->admin->events().back().source == telemetry::Source::wire);
        QVERIFY(m_a->admin->control().state()->connected == std::vector<telemetry::NodeId>{2});
    }

    // The burst is more than the note socket's buffer holds.
    void theObserverSeesEachRequestBeforeItsReply() {
        start();
        m_b->member->replyToHeartbeats();
        constexpr raft::Index kCount = 4000;
        std::vector<raft::Message> burst;
        for (raft::Index i = 1; i <= kCount; ++i) burst.push_back(heartbeat(i));
        m_a->member->send(burst);
        PROXY_AWAIT(m_a->member->received().size() == kCount);
        std::set<raft::Index> requests;
        for (const auto& call : m_b->observed()) {
            if (!call.sent) requests.insert(call.message.index);
            QVERIFY(requests.contains(call.message.index));
        }
        QCOMPARE(m_b->observed().size(), 2 * kCount);
    }

    void heldAppendsCanBeDroppedReorderedAndDuplicated() {
        start();
        QVERIFY(test::setLink(*m_a, *m_b, {.hold = true}));
        m_a->member->send({append(10), append(11), append(12), append(13)});
        PROXY_AWAIT(m_a->admin->held().size() == 4);
        QVERIFY(m_b->admin->held().empty());
        const std::size_t bytes = m_b->member->streamBytesReceived();
        PROXY_AWAIT(m_b->member->streamBytesReceived() > bytes);  // link heartbeats
        QVERIFY(m_b->member->received().empty());

        const std::vector<telemetry::Message> held = m_a->admin->held();
        client::ControlClient& control = m_a->admin->control();
        QVERIFY(control.resolveHeld(held[0].key, telemetry::HeldAction::drop).ok());
        QVERIFY(control.resolveHeld(held[2].key, telemetry::HeldAction::deliver).ok());
        QVERIFY(control.resolveHeld(held[1].key, telemetry::HeldAction::duplicate).ok());
        QVERIFY(!control.resolveHeld(held[0].key, telemetry::HeldAction::deliver).ok());
        QVERIFY(control.clearLinkFaults().ok());
        PROXY_AWAIT(m_b->member->received().size() == 4);
        QCOMPARE(test::indexesOf(m_b->member->received()), (Indexes{12, 11, 11, 13}));
        for (const raft::Message& message : m_b->member->received())
            QVERIFY(message.entries == append(message.index).entries);
    }

    void aLateObserverSeesHeldMessages() {
        start();
        QVERIFY(test::setLink(*m_a, *m_b, {.hold = true}));
        m_a->member->send({append(10), append(11)});
        PROXY_AWAIT(m_a->admin->held().size() == 2);

        const test::AdminRecorder late(m_a->options.adminSocket);
        PROXY_AWAIT(!late.events().empty());
        observe::History history;
        history.append(late.events());
        std::vector<telemetry::Message> seen;
        for (const observe::Flight& flight : history.flights(history.endNs(), history.endNs()))
            if (flight.held) seen.push_back(flight.message);
        QCOMPARE(seen.size(), 2U);
        QVERIFY(seen == m_a->admin->held());
        QVERIFY(std::get<telemetry::Shared<telemetry::FullState>>(late.events().front().kind)->heldIsComplete);
    }

    void aOneWayCutLeavesTheOtherDirection() {
        start();
        QVERIFY(test::setLink(*m_a, *m_b, {.cut = true}));
        raft::Message forwarded = test::peerMessage(Type::prop, 3, 2, 2);
        m_a->member->send({heartbeat(1), forwarded});
        m_b->member->send({test::peerMessage(Type::vote, 2, 1, 7)});
        PROXY_AWAIT(m_a->member->received().size() == 1);
        PROXY_AWAIT(m_a->admin->all<telemetry::MessageDropped>().size() == 2);
        QVERIFY(test::setLink(*m_a, *m_b, {.delayNs = base::kMillisecond}));
        forwarded.index = 3;
        m_a->member->send({forwarded});
        PROXY_AWAIT(!m_b->member->received().empty());
        QCOMPARE(test::indexesOf(m_b->member->received()), Indexes{3});
        QCOMPARE(m_b->member->received()[0].from, 3U);
        PROXY_AWAIT(m_a->admin->all<telemetry::MessageDelayed>().size() == 1);
        QVERIFY(m_b->admin->all<telemetry::MessageDelayed>().empty());
    }

    void heldMessagesAreLimited() {
        start();
        QVERIFY(test::setLink(*m_a, *m_b, {.hold = true}));
        raft::Message large = append(1);
        large.entries[0].data = base::Bytes(std::string(proxy::LinkGate::kMaxKeptBytes / 4, 'x'));
        for (std::size_t sent = 1; sent <= 4; ++sent) {
            m_a->member->send({large});
            PROXY_AWAIT(m_a->admin->all<telemetry::MessageSent>().size() == sent);
        }
        PROXY_AWAIT(m_a->admin->all<telemetry::MessageDropped>().size() == 1);
        QVERIFY(m_a->admin->all<telemetry::MessageDropped>()[0].reason == telemetry::DropReason::queueFull);
        QCOMPARE(m_a->admin->held().size(), 3U);
    }

    void aPausedMemberReceivesNothingUntilItResumes() {
        QProcess process;
        process.start(QStringLiteral("sleep"), {QStringLiteral("600")});
        QVERIFY(process.waitForStarted());
        const int pid = static_cast<int>(process.processId());
        const auto reap = qScopeGuard([&process] {
            process.kill();
            process.waitForFinished();
        });
        kill(pid, SIGSTOP);
        PROXY_AWAIT(proxy::ProcessWatch(pid).status() == proxy::ProcessStatus::paused);
        start({}, pid);
        m_a->member->send({heartbeat(1)});
        PROXY_AWAIT(m_b->member->received().size() == 1);
        QVERIFY(m_b->admin->control().state().ok());  // this reads the notes
        QVERIFY(m_b->observed().empty());
        kill(pid, SIGCONT);
        PROXY_AWAIT(m_b->admin->all<telemetry::MessageReceived>().size() == 1);
    }

    void streamsEndWithTheMemberAndWithBadInput() {
        start();
        raft::Message malformed = heartbeat(1);
        malformed.type = static_cast<Type>(99);
        m_a->member->send({malformed});
        PROXY_AWAIT(m_b->member->openReaders() == 1);
        m_a->member->send({append(1)});
        PROXY_AWAIT(m_b->member->received().size() == 1);
        m_a->member.reset();
        PROXY_AWAIT(m_b->member->openReaders() == 0);
        PROXY_AWAIT(m_a->admin->control().state()->connected.empty());
    }

    void peerTlsWorksOnBothSides() {
        const std::string folder = m_directory.path().toStdString();
        const auto issued = tls::makeSelfSigned({"peer", {"127.0.0.1"}, true, true});
        QVERIFY(issued.ok() && issued->write({folder + "/cert.pem", folder + "/key.pem"}).ok());
        tls::Settings tls;
        tls.certFile = tls.trustedCaFile = folder + "/cert.pem";
        tls.keyFile = folder + "/key.pem";
        tls.clientCertAuth = true;
        start(tls);
        m_a->member->send({append(1)});
        QCOMPARE(m_a->member->post(m_b->url, heartbeat(2)).status, 204);
        PROXY_AWAIT(m_b->member->received().size() == 2);
        QCOMPARE(m_a->member->post("http" + m_b->url.substr(5), heartbeat(3)).status / 100 == 2, false);
    }

    void aRepublishedStateKeepsItsPlaceAndTheLastEventsArrive() {
        start();
        const evidence::NodeObserver::Host& host = m_a->host;
        host.post([&host] {
            host.publish({0, 0, 0, telemetry::TermChanged{}});
            host.republishState();
            host.publish({0, 0, 0, telemetry::CommitAdvanced{}});
        });
        m_a->proxy.reset();
        PROXY_AWAIT(!m_a->admin->all<telemetry::StreamEnded>().empty());
        const std::vector<telemetry::Event> events = m_a->admin->events();
        QVERIFY(events.size() >= 6);
        QVERIFY(std::holds_alternative<telemetry::TermChanged>(events[1].kind));
        QCOMPARE(std::get<telemetry::Shared<telemetry::FullState>>(events[2].kind)->version, "3.5.99");
        QVERIFY(std::holds_alternative<telemetry::CommitAdvanced>(events[3].kind));
        QVERIFY(std::holds_alternative<telemetry::LogTruncated>(events[4].kind));  // from finish()
    }

    void otherControlsSayWhyTheyAreMissing() {
        start();
        client::ControlClient& control = m_a->admin->control();
        for (const auto& result :
             {control.campaign(), control.setPace({}), control.setLinkFaults({{.from = 1, .to = 1, .hold = true}})})
            QVERIFY(!result.ok() && result.error().text.find("not available for etcd") != std::string::npos);
        QVERIFY(control.setLinkFaults({{.from = 1, .to = 1, .delayNs = 5}}).ok());
        QVERIFY(!control.setLinkFaults({{.from = 2, .to = 3, .cut = true}}).ok());
    }
};

RAFTARIUM_TEST_CLASS(TestProxyStreams)
#include "test_proxy_streams.moc"
