// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test runs two real etcd members behind `raftariumctl proxy`, together with one of our nodes.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/member_id.h"
#include "cluster/control/client/etcd_client.h"
#include "tests/control/proxy/proxy_fixture.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QStandardPaths>

#include <algorithm>
#include <array>
#include <set>

using namespace raftarium;

class TestProxyEtcd : public QObject {
    Q_OBJECT
    struct Member {
        std::string name, peerUrl, clientUrl;
        telemetry::NodeId id = 0;
        QProcess server, proxy;
        std::unique_ptr<test::AdminRecorder> admin;
        std::unique_ptr<client::EtcdClient> client;
    };

    static std::string freeUrl() { return "http://127.0.0.1:" + std::to_string(test::freePort()); }
    static QString ourProgram(const char* name) {
        return qEnvironmentVariable("RAFTARIUM_BIN") + QLatin1Char('/') + QLatin1String(name);
    }
    void launch(QProcess& process, const QString& program, const std::vector<std::string>& arguments) const {
        QStringList words;
        for (const std::string& argument : arguments) words << QString::fromStdString(argument);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setStandardOutputFile(m_directory.filePath(QStringLiteral("log")), QIODevice::Append);
        process.start(program, words);
        QVERIFY(process.waitForStarted());
    }
    // An empty `etcd` starts our node.
    void start(Member& member, const QString& etcd, const std::string& cluster) {
        const std::string folder = m_directory.path().toStdString();
        const std::string listenUrl = etcd.isEmpty() ? member.peerUrl : freeUrl();
        const std::string socket = folder + "/" + member.name + ".admin";
        const std::string name = "--name=" + member.name, data = "--data-dir=" + folder + "/" + member.name;
        const std::string admin = "--admin-socket=" + socket, notes = "--notes-dir=" + folder + "/notes";
        std::vector<std::string> arguments = {name,
                                              data,
                                              "--listen-peer-urls=" + listenUrl,
                                              "--initial-advertise-peer-urls=" + member.peerUrl,
                                              "--listen-client-urls=" + member.clientUrl,
                                              "--advertise-client-urls=" + member.clientUrl,
                                              "--initial-cluster=" + cluster,
                                              "--initial-cluster-token=proxy",
                                              "--heartbeat-interval=50",
                                              "--election-timeout=1000"};
        if (etcd.isEmpty()) arguments.insert(arguments.end(), {admin, notes, "--exit-with-parent"});
        launch(member.server, etcd.isEmpty() ? ourProgram("raftarium-node") : etcd, arguments);
        if (!etcd.isEmpty()) {
            launch(member.proxy, ourProgram("raftariumctl"),
                   {"proxy", name, data, admin, notes, "--id=" + base::hexId(member.id), "--listen=" + member.peerUrl,
                    "--target=" + listenUrl, "--client-url=" + member.clientUrl,
                    "--pid=" + std::to_string(member.server.processId()), "--heartbeat-ms=50", "--election-ms=1000",
                    "--pre-vote=false", "--exit-with-parent"});
        }
        member.admin = std::make_unique<test::AdminRecorder>(socket);
        member.client = client::EtcdClient::create({.endpoints = {member.clientUrl}});
    }
    bool makeLeader(const Member& target) {
        for (const Member& member : m_members) {
            const auto status = member.client->status();
            if (!status || status->leader != member.id) continue;
            if (&member == &target) return true;
            (void)member.admin->control().transferLeadership(target.id);
        }
        return false;
    }
    // Checks whether `to` has received a message of this kind under the key that `from` published.
    static bool hasFlight(const Member& from, const Member& to, telemetry::MessageKind kind) {
        std::set<telemetry::MessageKey> keys;
        for (const auto& sent : from.admin->all<telemetry::MessageSent>())
            if (sent.message.to == to.id && sent.message.kind == kind) keys.insert(sent.message.key);
        const auto received = to.admin->all<telemetry::MessageReceived>();
        return std::any_of(received.begin(), received.end(),
                           [&](const auto& one) { return keys.contains(one.message.key) && one.message.kind == kind; });
    }

    QTemporaryDir m_directory;
    std::array<Member, 3> m_members;

private slots:
    void initTestCase() {
        const QString etcd = QStandardPaths::findExecutable(QStringLiteral("etcd"));
        RAFTARIUM_SKIP_WITHOUT(!etcd.isEmpty(), "needs etcd");
        const QString etcd35 =
            QStandardPaths::findExecutable(QStringLiteral("etcd"), {qEnvironmentVariable("RAFTARIUM_ETCD35")});
        std::string cluster;
        int number = 0;
        for (Member& member : m_members) {
            member.name = "n" + std::to_string(++number);
            member.peerUrl = freeUrl();
            member.clientUrl = freeUrl();
            member.id = base::memberId({member.peerUrl}, "proxy");
            cluster += (cluster.empty() ? "" : ",") + member.name + "=" + member.peerUrl;
        }
        start(m_members[0], etcd, cluster);
        start(m_members[1], etcd35.isEmpty() ? etcd : etcd35, cluster);
        start(m_members[2], {}, cluster);
    }
    void cleanupTestCase() {
        for (Member& member : m_members) {
            for (QProcess* process : {&member.server, &member.proxy}) {
                process->kill();
                process->waitForFinished();
            }
        }
    }

    void everyPairAgreesOnItsMessageKeys() {
        for (Member& leader : m_members) {
            for (const Member& follower : m_members) {
                if (&follower == &leader) continue;
                const auto replicates = [&] {
                    return makeLeader(leader) && follower.client->put("key", "value").ok() &&
                           hasFlight(leader, follower, telemetry::MessageKind::append) &&
                           hasFlight(follower, leader, telemetry::MessageKind::appendAck);
                };
                QVERIFY(QTest::qWaitFor(replicates, 60'000));
            }
        }
    }

    void heldAppendsKeepAFollowerBehind() {
        Member &leader = m_members[1], &follower = m_members[0];
        // Whoever leads, nothing reaches the follower.
        for (Member* sender : {&leader, &m_members[2]})
            QVERIFY(
                sender->admin->control().setLinkFaults({{.from = sender->id, .to = follower.id, .hold = true}}).ok());
        QVERIFY(QTest::qWaitFor([&] { return leader.client->put("held", "value").ok(); }, 60'000));
        client::RangeOptions local;
        local.serializable = true;
        QVERIFY(follower.client->range("held", local)->kvs.empty());
        PROXY_AWAIT(leader.admin->held().size() + m_members[2].admin->held().size() > 0);
        for (Member* sender : {&leader, &m_members[2]}) QVERIFY(sender->admin->control().clearLinkFaults().ok());
        PROXY_AWAIT(!follower.client->range("held", local)->kvs.empty());
    }

    // etcd uses the pipeline only while its streams are down, so a fake member sends the request in its name.
    void ourNodeSubmitsPipelineMessagesToTheSendersProxy() {
        Member &etcd = m_members[0], &ours = m_members[2];
        constexpr raft::Index kMarker = 777'777;
        test::FakeMember sender(etcd.id, freeUrl(), {});
        sender.setClusterId(base::clusterId({etcd.id, m_members[1].id, ours.id}));
        QVERIFY(etcd.admin->control().setLinkFaults({{.from = etcd.id, .to = ours.id, .hold = true}}).ok());
        raft::Message stale = test::peerMessage(raft::MessageType::voteResp, etcd.id, ours.id, kMarker);
        stale.term = stale.logTerm = 1;
        QCOMPARE(sender.post(ours.peerUrl, stale).status, 204);
        telemetry::MessageKey heldKey, receivedKey;
        const auto findKeys = [&] {
            for (const telemetry::Message& held : etcd.admin->held())
                if (held.index == kMarker) heldKey = held.key;
            for (const auto& received : ours.admin->all<telemetry::MessageReceived>())
                if (received.message.index == kMarker) receivedKey = received.message.key;
            return true;
        };
        PROXY_AWAIT(findKeys() && heldKey.counter != 0);
        QCOMPARE(receivedKey.counter, 0U);
        QVERIFY(etcd.admin->control().clearLinkFaults().ok());
        PROXY_AWAIT(findKeys() && receivedKey == heldKey);
    }

    void theProxyExitsWithItsMember() {
        m_members[0].server.kill();
        QVERIFY(m_members[0].proxy.waitForFinished(60'000));
        QCOMPARE(m_members[0].proxy.exitStatus(), QProcess::NormalExit);
        QCOMPARE(m_members[0].proxy.exitCode(), 0);
    }
};

RAFTARIUM_TEST_CLASS(TestProxyEtcd)
#include "test_proxy_etcd.moc"
