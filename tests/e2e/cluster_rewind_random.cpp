// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test plays generated sessions on real nodes, rewinds each to a random moment, continues with the same inputs,
// and requires the same future and the same WALs. RAFTARIUM_LONG plays 1,000 seeds.
#include "cluster/common/base/rng.h"
#include "cluster/control/requests/named_clients.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "cluster/control/temporary_cluster.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>

#include <future>
#include <list>

namespace cluster_rewind_random_test {

using namespace raftarium;

class GeneratedSession : public e2e::ClusterFixture {
public:
    explicit GeneratedSession(int seed) : m_seed(seed), m_rng(seed) { rewindable = true; }
    ~GeneratedSession() {
        stopClients();
        if (!cluster) return;
        {
            const control::ClockDriver::Hold hold(supervisor().clockDriver());
            supervisor().runDriver().cancelChanges();
        }
        control::killNodes(*cluster);  // a renewal cannot be canceled
    }

    std::string play() {
        constexpr std::array kNodes{3, 5, 3, 5, 3, 1, 4};
        const bool isClassroom = m_seed % 5 != 3;
        const std::string problem =
            start({.name = "demo",
                   .nodes = kNodes[m_seed % kNodes.size()],
                   .pace = isClassroom ? control::PacePreset::classroom : control::PacePreset::etcd,
                   .preVote = m_seed % 4 != 0,
                   .snapshotCount = m_seed % 6 == 0 ? 0 : 3});
        if (!problem.empty()) return problem;
        m_nodes = cluster->status().spec.nodes;
        m_clients.emplace(std::shared_ptr<control::Cluster>(cluster.get(), [](auto*) {}));
        apply(control::SetClockSpeed{isClassroom ? 4.0 : 1.0});
        // A single node sends no messages, and a fault may stop it before any random request arrives.
        if (m_nodes.size() == 1)
            for (const char* const key : {"k0", "k1", "k2"})
                if (const auto written = clientOf(m_nodes.front().name)->put(key, "first"); !written)
                    return written.error().text;
        for (int step = 0; step < 12; ++step) apply(control::StepClock{});
        for (int move = 0; move < 60; ++move) playMove();
        apply(control::StopClock{});
        // Wipes may have deleted the data of all nodes, and there would be no WAL to compare.
        const auto hasData = [](const control::NodeSpec& node) {
            return QDir(QString::fromStdString(node.dataDir + "/member/wal")).exists();
        };
        if (std::ranges::none_of(cluster->status().spec.nodes, hasData)) apply(control::StartAll{});
        stopClients();
        return {};
    }

    control::LocalCluster& supervisor() { return dynamic_cast<control::LocalCluster&>(*cluster); }
    base::Nanoseconds randomMoment() {
        const base::Nanoseconds originNs = cluster->clock()->originNs();
        return originNs + static_cast<base::Nanoseconds>(m_rng.below(cluster->clock()->monotonicNow() - originNs));
    }

private:
    void apply(const control::Action& action) { (void)cluster->apply(action); }  // its node may be down
    const control::NodeSpec& anyNode() { return m_nodes[m_rng.below(m_nodes.size())]; }
    std::int64_t upTo(std::uint64_t bound) { return static_cast<std::int64_t>(m_rng.below(bound)); }

    void playMove() {
        m_nodes = cluster->status().spec.nodes;
        const std::uint64_t kind = m_rng.below(22);
        if (kind < 4) {
            // The next move then falls on an arbitrary real time, while the clock is running.
            apply(control::RunClock{});
            const clock::ClusterClock& clock = *cluster->clock();
            clock.sleepUntil(clock.monotonicNow() +
                             upTo(100) * base::kMillisecond * static_cast<int>(clock.state().speed));
        } else if (kind < 8) {
            for (std::int64_t steps = 1 + upTo(6); steps > 0; --steps) apply(control::StepClock{m_rng.below(2) == 0});
        } else if (kind < 14) {
            sendRequest();
        } else if (kind < 16) {
            changeProcess();
        } else if (kind < 18) {
            beginChange(randomChange(anyNode().name));
        } else {
            apply(randomFault(anyNode().name, anyNode().name));
        }
    }

    void sendRequest() {
        namespace requests = control::requests;
        const control::NodeSpec& node = anyNode();
        const std::uint64_t kind = m_rng.below(12);
        if (kind == 0) return runEtcdctl(node);
        const std::string name = "c" + std::to_string(m_requests.size()), key = "k" + std::to_string(m_rng.below(3));
        const std::int64_t lease = 1 + upTo(2), revision = 1 + upTo(3);
        const requests::Put put{key, name, kind == 3 ? std::to_string(lease) : ""};
        const std::vector<requests::Body> bodies{put,
                                                 put,
                                                 put,
                                                 requests::Get{key},
                                                 requests::Get{key},
                                                 requests::Delete{{key}},
                                                 requests::Watch{{key}, revision},
                                                 requests::Grant{1, lease},
                                                 requests::Renew{std::to_string(lease)},
                                                 requests::Compact{revision}};
        const control::ClientRequest request{node.name, bodies[m_rng.below(bodies.size())], name};
        const client::ClientOptions first{.endpoints = {m_nodes.front().clientUrl()}};
        m_requests.emplace_back(
            [this, request, kind, options = first, id = node.id](const std::stop_token& stop) mutable {
                options.stop = stop;
                if (kind == 1) return m_clients->lock(request.client, request.node, 15'000, stop, [] {});
                if (kind == 2) return static_cast<void>(client::EtcdClient::create(options)->moveLeader(id));
                if (kind == 4) return static_cast<void>(client::EtcdClient::create(options)->defragment());
                (void)m_clients->send(request, 15'000, stop);
            });
    }

    control::Action randomChange(const std::string& node) {
        switch (m_rng.below(8)) {
            case 0:
                return control::AddNode{false};
            case 1:
            case 2:
                return control::AddNode{true};
            case 3:
                return control::PromoteNode{m_nodes.back().name};
            case 4:
                return control::RemoveNode{node};
            case 5:
                return control::UpdateNode{node};
            default:
                return control::WipeNode{node};
        }
    }

    // Returns once the change is an input of the run, or has been rejected. After a cutoff, there are no inputs.
    void beginChange(const control::Action& change) {
        const auto countBegun = [&] {
            const control::ClockDriver::Hold hold(supervisor().clockDriver());
            return std::ranges::count(supervisor().runDriver().run().inputs, change, &control::RunInput::action);
        };
        const auto before = countBegun();
        const std::future<void>& applied =
            m_changes.emplace_back(std::async(std::launch::async, [this, change] { apply(change); }));
        while (applied.wait_for(std::chrono::milliseconds(1)) != std::future_status::ready && countBegun() == before &&
               cluster->clock()->isInLockstep()) {
        }
    }

    void runEtcdctl(const control::NodeSpec& node) {
        static const std::array<QStringList, 6> kCommands{
            {{"put", "k0", "etcdctl"},
             {"member", "add", "absent", "--learner", "--peer-urls=unix://absent:1"},
             {"get", "k", "--prefix"},
             {"lock", "mutex", "--ttl=2"},
             {"lease", "keep-alive", "1"},
             {"watch", "k", "--prefix"}}};
        const QString etcdctl = QStandardPaths::findExecutable("etcdctl");
        m_programs.emplace_back().start(etcdctl.isEmpty() ? QString::fromStdString(binary("raftariumctl")) : etcdctl,
                                        QStringList{"--endpoints=" + QString::fromStdString(node.clientUrl())} +
                                            kCommands[m_rng.below(kCommands.size())]);
    }

    void changeProcess() {
        const std::string node = anyNode().name;
        switch (m_rng.below(16)) {
            case 7:
            case 8:
                return apply(control::PauseNode{node});
            case 9:
            case 10:
                for (const control::NodeSpec& each : m_nodes) apply(control::ResumeNode{each.name});
                return;
            case 0:
                return apply(control::RestartNode{node});
            case 1:
                return apply(control::StopNode{node});
            case 2:
                apply(control::PowerOff{});
                return apply(control::StartAll{});
            case 3:
                return apply(control::FailDisk{node});
            case 4:
            case 5:
            case 6:
                return apply(control::KillNode{node});
            default:
                return apply(control::StartAll{});
        }
    }

    control::Action randomFault(const std::string& node, const std::string& other) {
        switch (m_rng.below(18)) {
            case 16:
            case 17:
                return control::TrimLog{node};
            case 0:
                return control::Partition{{{node}}};
            case 1:
                return control::CutLink{node, other, false};
            case 2:
                return control::DropOnLink{node, "*", 0.2, true};
            case 3:
                return control::RepeatOnLink{node, "*", 0.5, true};
            case 4:
                return control::DelayLink{"*", node, upTo(100), upTo(200), true};
            case 5:
                return control::HoldLink{node, other};
            case 6:
                return control::SlowDisk{node, upTo(400)};
            case 7:
                return control::StallBackend{node};
            case 8:
                return control::Campaign{node};
            case 9:
            case 10:
                return resolveMessage();
            case 11:
            case 12:
                return control::HealAll{};
            default:
                return control::TimeOut{node};
        }
    }

    control::Action resolveMessage() {
        const auto how = static_cast<control::HeldAction>(m_rng.below(3));
        const auto messages = cluster->held();
        if (!messages || messages->empty()) return control::ResolveHeld{{}, how};
        const observe::Message& message = (*messages)[m_rng.below(messages->size())];
        return control::ResolveHeld{{nameOf(message.key.sender), message.key.counter, message.key.incarnation}, how};
    }

    void stopClients() {
        for (QProcess& process : m_programs) {
            process.kill();
            process.waitForFinished();
        }
        for (std::jthread& request : m_requests) request.request_stop();
    }

    const int m_seed;
    base::Rng m_rng;
    std::vector<control::NodeSpec> m_nodes;
    std::optional<control::NamedClients> m_clients;
    std::list<QProcess> m_programs;
    std::vector<std::jthread> m_requests;
    std::vector<std::future<void>> m_changes;
};

// Returns the bytes of each WAL segment below `directory`, by its path.
QMap<QString, QByteArray> walsIn(const std::string& directory, const control::ClusterSpec& spec) {
    QMap<QString, QByteArray> wals;
    for (const control::NodeSpec& node : spec.nodes) {
        const QDir folder(QString::fromStdString(directory + "/" + node.name + "/member/wal"));
        for (const QString& name : folder.entryList({"*.wal"})) {
            QFile file(folder.filePath(name));
            if (file.open(QIODevice::ReadOnly)) wals[QString::fromStdString(node.name) + "/" + name] = file.readAll();
        }
    }
    return wals;
}

class TestClusterRewindRandom : public QObject {
    Q_OBJECT

private slots:
    void theSameInputsGiveTheSameFuture_data() {
        QTest::addColumn<int>("seed");
        // Seed 2 has three nodes at the classroom pace, and seed 3 has five at etcd's pace.
        for (int seed = e2e::isLongRun() ? 1 : 2; seed <= (e2e::isLongRun() ? 1000 : 3); ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void theSameInputsGiveTheSameFuture() {
        QFETCH(int, seed);
        GeneratedSession session(seed);
        VERIFY_EMPTY(session.play());
        control::LocalCluster& cluster = session.supervisor();
        const std::optional<control::Cutoff> cutoff = cluster.past()->cutoff;
        QVERIFY2(!cutoff, cutoff ? control::cutoffText(cutoff->reason).english().c_str() : "");
        VERIFY_OK(cluster.rewind({session.randomMoment()}));

        const control::Branch branch = cluster.past()->branches.at(0);
        const auto original = control::readRun(control::runFileOf(branch.directory));
        VERIFY_OK(original);
        QVERIFY(!original->cutoff);
        QVERIFY(original->digests.size() > 2);
        const control::ClockDriver::Hold hold(cluster.clockDriver());
        // A rewind into the middle of "Time out now" ends that action, which is a change. So go back to its start.
        const std::vector<control::RunInput>& inputs = cluster.runDriver().run().inputs;
        if (const control::RunInput& last = inputs.back(); last.endNs < original->inputs.at(inputs.size() - 1).endNs)
            VERIFY_OK(cluster.rewind({last.atNs - clock::kInstantNs}));
        VERIFY_OK(cluster.runDriver().replay(*original));
        QVERIFY(cluster.runDriver().run().digests == original->digests);

        const control::ClusterSpec spec = cluster.status().spec;
        const QMap<QString, QByteArray> expected = walsIn(control::lastDisksOf(branch.directory), spec);
        const QMap<QString, QByteArray> actual = walsIn(spec.directory, spec);
        QVERIFY(!expected.empty());
        QCOMPARE(actual.keys(), expected.keys());
        for (const QString& segment : expected.keys())
            QVERIFY2(actual[segment] == expected[segment], qPrintable(segment));
    }

    void anotherSeedGivesAnotherFuture() {
        e2e::ClusterFixture fixture;
        fixture.rewindable = true;
        VERIFY_EMPTY(fixture.start(3));
        auto& cluster = dynamic_cast<control::LocalCluster&>(*fixture.cluster);
        VERIFY_OK(cluster.apply(control::StepClock{}));
        {
            // The nodes keep running on the original seed, and only a replay uses the changed one.
            const control::ClockDriver::Hold hold(cluster.clockDriver());
            ++const_cast<control::Run&>(cluster.runDriver().run()).seed;
        }
        const base::Status rewound = cluster.rewind({cluster.clock()->monotonicNow() - clock::kInstantNs});
        QVERIFY(!rewound);
        QCOMPARE(rewound.error().code, base::Errc::corruption);
        QVERIFY2(rewound.error().text.starts_with("the repeated run differs from the original at "),
                 rewound.error().text.c_str());
        QVERIFY(cluster.past()->branches.empty());
        QCOMPARE(fixture.running(), std::size_t{3});
    }
};

}  // namespace cluster_rewind_random_test

using cluster_rewind_random_test::TestClusterRewindRandom;
RAFTARIUM_TEST_CLASS(TestClusterRewindRandom)

#include "cluster_rewind_random.moc"
