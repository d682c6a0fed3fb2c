// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests compare the state that the proxies infer of real etcd members with the members' Status and WAL.
// RAFTARIUM_ROUNDS sets the number of fault rounds on etcd 3.5, and RAFTARIUM_SEED their seed.
#include "cluster/control/client/users_client.h"
#include "cluster/control/etcd_program.h"
#include "tests/e2e/observed_cluster.h"
#include "tests/e2e/peers.h"

#include <QStandardPaths>

using namespace raftarium;

class TestInferenceOnEtcd : public QObject {
    Q_OBJECT
    using Fault = e2e::ObservedCluster::Fault;

    static int setting(const char* name, int otherwise) {
        return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : otherwise;
    }
    std::string start(control::CreateOptions options) {
        if (options.etcdProgram.empty()) options.etcdProgram = e2e::etcd35().toStdString();
        return m_cluster->startObserved(options);
    }
    bool awaitStoreFacet(const std::string& node, bool known) {
        return m_cluster->await([&] { return m_cluster->observed(node).has(observe::Facet::store) == known; });
    }
    // This takes long, because etcd changes members only after all have been connected for five seconds.
    void changeMembers() {
        for (const control::Action& action : std::initializer_list<control::Action>{
                 control::TransferLeadership{"n2"}, control::AddNode{true}, control::PromoteNode{"n4"},
                 control::RestartNode{"n4"}, control::RemoveNode{"n2"}}) {
            std::string refusal;
            m_cluster->await([&] { return (refusal = m_cluster->apply(action)) != "etcdserver: unhealthy cluster"; });
            QVERIFY2(refusal.empty(), refusal.c_str());
            VERIFY_EMPTY(m_cluster->awaitQuiet());
        }
    }

    std::unique_ptr<e2e::ObservedCluster> m_cluster;

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(!e2e::etcd35().isEmpty(), "needs etcd 3.5"); }
    void init() { m_cluster = std::make_unique<e2e::ObservedCluster>(); }
    void cleanup() { m_cluster.reset(); }

    void stateMatchesAfterFaults_data() {
        QTest::addColumn<QString>("program");
        QTest::addColumn<int>("etcdNodes");
        QTest::addColumn<int>("rounds");
        const int few = e2e::isLongRun() ? 2 * e2e::ObservedCluster::kFaultCount : 1;
        QTest::newRow("3.5") << e2e::etcd35() << 0 << setting("RAFTARIUM_ROUNDS", 3);
        if (control::checkMixesWithRaftarium(control::etcdVersion(e2e::etcd35().toStdString()).value()))
            QTest::newRow("mixed") << e2e::etcd35() << 2 << few;
        // This is etcd 3.4 on Debian 12.
        QTest::newRow("path") << QStandardPaths::findExecutable(QStringLiteral("etcd")) << 0 << few;
    }
    void stateMatchesAfterFaults() {
        QFETCH(QString, program);
        QFETCH(int, etcdNodes);
        QFETCH(int, rounds);
        RAFTARIUM_SKIP_WITHOUT(!program.isEmpty(), "needs etcd on the PATH");
        VERIFY_EMPTY(start({.name = {},
                            .nodes = 3,
                            .snapshotCount = 40,
                            .corruptCheckMs = 3'600'000,  // its flag was renamed

                            .etcdNodes = etcdNodes,
                            .etcdProgram = program.toStdString()}));
        base::Rng rng(setting("RAFTARIUM_SEED", 45));
        constexpr std::array kFirstFaults{Fault::isolateLeader, Fault::kill, Fault::hold};
        for (int round = 0; round < rounds; ++round) {
            const Fault fault = round < std::ssize(kFirstFaults)
                                    ? kFirstFaults[round]
                                    : static_cast<Fault>(rng.below(e2e::ObservedCluster::kFaultCount));
            const std::string problem = m_cluster->playRound(fault, rng);
            QVERIFY2(problem.empty(), qPrintable(QStringLiteral("round %1, fault %2: %3")
                                                     .arg(round)
                                                     .arg(static_cast<int>(fault))
                                                     .arg(problem.c_str())));
        }
        if (e2e::isLongRun()) changeMembers();
    }

    // etcd keeps 5,000 entries after a snapshot, so a member must miss more than that to be sent one.
    void aLaggingMemberInstallsASnapshot() {
        VERIFY_EMPTY(start({.name = {}, .nodes = 3, .snapshotCount = 200}));
        VERIFY_EMPTY(m_cluster->apply(control::KillNode{"n3"}));
        {
            const auto client = m_cluster->clientOf("n1");
            std::vector<std::jthread> writers;
            std::atomic<int> left = 5600;
            for (int i = 0; i < 64; ++i)
                writers.emplace_back([&, deadline = QDeadlineTimer(e2e::kWithinMs)] {
                    while (left > 0 && !deadline.hasExpired()) left -= client->put("load", "x").ok() ? 1 : 0;
                });
        }
        VERIFY_EMPTY(m_cluster->apply(control::StartAll{}));
        QVERIFY(m_cluster->await([&] { return m_cluster->observed("n3").log.firstIndex > 5000; }));
        // A snapshot does not advance etcd 3.6's applied index. Until another entry does, the member can reject its own
        // request to publish itself with "too many requests".
        QVERIFY(m_cluster->putSome("n1", 1));
        VERIFY_EMPTY(m_cluster->awaitQuiet());
        QVERIFY(m_cluster->observed("n1").log.firstIndex > 1);
    }

    void aSingleMemberIsObservedPassivelyWithTlsAndAuthentication() {
        VERIFY_EMPTY(start({.name = {}, .nodes = 1, .tls = control::ClientTls::server, .quotaBytes = 1 << 20}));
        QVERIFY(awaitStoreFacet("n1", true));
        QVERIFY(m_cluster->putSome("n1", 3));
        VERIFY_OK(m_cluster->clientOf("n1")->compact(3, true));
        QVERIFY(m_cluster->await([&] { return m_cluster->observed("n1").compactRevision == 3; }));
        QVERIFY(!m_cluster->clientOf("n1")->put("large", std::string(1 << 20, 'x')).ok());
        QVERIFY(m_cluster->await([&] { return m_cluster->observed("n1").alarms.size() == 1; }));
        VERIFY_OK(m_cluster->clientOf("n1")->disarmAlarms());
        QVERIFY(m_cluster->await([&] { return m_cluster->observed("n1").alarms.empty(); }));
        VERIFY_EMPTY(m_cluster->apply(control::RestartNode{"n1"}));
        VERIFY_EMPTY(m_cluster->awaitQuiet());
        QVERIFY(awaitStoreFacet("n1", true));

        client::ClientOptions options{{m_cluster->nodeOf("n1").clientUrl()}};
        options.credentials = m_cluster->cluster->status().spec.credentials();
        const auto users = client::UsersClient::create(options);
        VERIFY_OK(users->addUser("root", "", true));
        VERIFY_OK(client::enableWithRoot(*users));
        VERIFY_EMPTY(m_cluster->awaitQuiet());
        const std::uint64_t before = m_cluster->observed("n1").log.lastIndex;
        VERIFY_EMPTY(m_cluster->apply(control::RestartNode{"n1"}));
        VERIFY_EMPTY(m_cluster->awaitQuiet());
        QVERIFY(awaitStoreFacet("n1", false));
        for (const observe::LogEntry& entry : m_cluster->observed("n1").log.entries) {
            const observe::OperationKind kind = entry.operation->kind;
            QVERIFY(entry.index <= before || kind == observe::OperationKind::noop ||
                    kind == observe::OperationKind::publish || kind == observe::OperationKind::clusterVersion);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestInferenceOnEtcd)
#include "inference_on_etcd.moc"
