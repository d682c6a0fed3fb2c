// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests rewind clusters of real nodes, and use their branches.
#include "cluster/common/base/rng.h"
#include "cluster/control/progress.h"
#include "cluster/control/requests/named_clients.h"
#include "cluster/control/rewind/rewinder.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "tests/e2e/rewindable_cluster.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <list>

namespace cluster_rewind_test {

using namespace raftarium;
using control::Cutoff;
using e2e::RewindableCluster;
using telemetry::ClientPhase;

std::shared_ptr<control::Cluster> sharedOf(RewindableCluster& fixture) {
    return {fixture.cluster.get(), [](auto*) {}};
}

class TestClusterRewind : public QObject {
    Q_OBJECT

private slots:
    void theMomentComesBackAndSoDoesItsBranch() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        // A message is recorded only if it is sent after the recorder has connected, and reported before the kill.
        control::Rewinder& rewinder = dynamic_cast<control::LocalCluster&>(*fixture.cluster).rewinder();
        VERIFY_OK(rewinder.completeRecording());
        QVERIFY(fixture.stepUntil([&] { return fixture.cluster->held()->empty(); }));
        const std::string leader = fixture.leaderAmong(fixture.up());
        QVERIFY(fixture.apply(control::CutLink{leader, fixture.others({leader}).front()}));
        QVERIFY(fixture.stepUntil([&] { return !fixture.cluster->held()->empty(); }));
        VERIFY_OK(rewinder.completeRecording());
        const base::Nanoseconds thenNs = fixture.now();
        const std::string then = fixture.describe();

        // These happen during the same pause, and must still be undone.
        QVERIFY(fixture.apply(control::KillNode{leader}) && fixture.apply(control::HealAll{}));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        const std::string later = fixture.describe();
        QCOMPARE(fixture.cluster->rewind({thenNs, 0, false}).error().code, base::Errc::needsConfirmation);
        QCOMPARE(fixture.describe(), later);

        VERIFY_OK(fixture.cluster->rewind({thenNs}));
        QCOMPARE(fixture.describe(), then);
        QVERIFY(fixture.cluster->clock()->isPaused());
        QCOMPARE(fixture.past().branches.at(0).name, "kill " + leader);
        QCOMPARE(control::titleOf(fixture.past().branches.at(0)).english(), leader + " was killed");
        QVERIFY(control::diskUse(fixture.past().branches.at(0).directory) < 1'000'000);
        VERIFY_OK(fixture.cluster->renameBranch(1, "Crash"));
        QVERIFY(fixture.apply(control::HealAll{}) && fixture.write("3") && fixture.awaitEverywhere("3"));
        QCOMPARE(fixture.leaderAmong(fixture.up()), leader);

        QCOMPARE(fixture.cluster->rewind({0, 1, false}).error().code, base::Errc::needsConfirmation);
        VERIFY_OK(fixture.cluster->rewind({0, 1}));
        QCOMPARE(fixture.describe(), later);
        QCOMPARE(fixture.past().branches.size(), 1U);
        QCOMPARE(fixture.past().branches.front().number, 2);
        QCOMPARE(fixture.past().branches.front().name, "heal");
        QCOMPARE(fixture.past().customTitle, "Crash");
        QCOMPARE(control::titleOf(fixture.past().branches.front()).english(), "faults were healed");
        VERIFY_OK(fixture.cluster->deleteBranch(2));
        QVERIFY(fixture.past().branches.empty());
        QCOMPARE(fixture.cluster->deleteBranch(2).error().code, base::Errc::notFound);
        QCOMPARE(fixture.cluster->rewind({fixture.now() + base::kSecond}).error().code, base::Errc::outOfRange);

        // The title goes with the run, and a message that was sent before the fork is still known.
        VERIFY_OK(fixture.cluster->rewind({thenNs}));
        QCOMPARE(fixture.past().branches.at(0).customTitle, "Crash");
        QCOMPARE(fixture.past().customTitle, "");
        const observe::Message message = fixture.cluster->held()->front();
        const std::string sender = fixture.nameOf(message.from);
        QVERIFY(fixture.apply(control::ResolveHeld{{sender, message.key.counter, 0}, control::HeldAction::drop}));
        const control::Past past = fixture.past();
        const std::string title = control::currentRunTitle(past, past.branches.at(0)).english();
        QVERIFY2(title.starts_with(sender + "'s ") && title.ends_with(fixture.nameOf(message.to) + " was dropped"),
                 title.c_str());
    }

    void aNodeThatRunsOutOfSpaceIsNoMismatch() {
        // One start of a node fails for each time that the file "full" is created.
        const QTemporaryDir folder;
        const std::string full = folder.filePath("full").toStdString();
        RewindableCluster fixture;
        fixture.program = folder.filePath("node").toStdString();
        std::ofstream(fixture.program) << "#!/bin/sh\nif rm '" << full
                                       << "' 2>/dev/null; then echo 'No space left on device'; exit 1; fi\nexec '"
                                       << RewindableCluster::binary("raftarium-node") << "' \"$@\"\n";
        std::filesystem::permissions(fixture.program, std::filesystem::perms::owner_all);
        QVERIFY(fixture.begin());
        const base::Nanoseconds thenNs = fixture.now();
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        const auto errorOnFullDisk = [&](const control::RewindRequest& request) {
            std::ofstream(full) << "full";
            const base::Status status = fixture.cluster->rewind(request);
            return QString::fromStdString(status ? "it worked" : status.error().text);
        };
        const QString error = errorOnFullDisk({thenNs});
        QVERIFY2(error.startsWith("the disk is full") && error.contains("deleting branches"), qPrintable(error));
        QVERIFY(fixture.running() == 3 && fixture.awaitEverywhere("2"));

        VERIFY_OK(fixture.cluster->rewind({thenNs}));
        QVERIFY(errorOnFullDisk({0, 1}).startsWith("the disk is full"));
        QCOMPARE(fixture.past().restart, control::Past::Restart::none);
        QCOMPARE(fixture.past().branches.at(0).number, 1);
        QVERIFY(fixture.awaitEverywhere("1"));
    }

    void aRestartEndsACutoff() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        const base::Nanoseconds thenNs = fixture.now();
        QVERIFY(fixture.apply(control::KillNode{"n3"}));
        VERIFY_OK(fixture.cluster->rewind({thenNs}));
        const std::uint32_t rewinds = fixture.cluster->clock()->rewinds();
        VERIFY_OK(fixture.cluster->rewind({.restart = true}));
        QCOMPARE(fixture.cluster->clock()->rewinds(), rewinds);

        QVERIFY(fixture.apply(control::StopNode{"n3"}) && fixture.apply(control::DamageStore{"n3", "x"}));
        QVERIFY(fixture.apply(control::DelayLink{"n1", "n2", 7}) && fixture.write("2"));
        QVERIFY(fixture.past().cutoff.has_value());
        const base::Nanoseconds beforeNs = fixture.now();
        VERIFY_OK(fixture.cluster->rewind({.restart = true}));
        const control::Past past = fixture.past();
        QVERIFY(!past.cutoff && past.beginNs > beforeNs && past.restart == control::Past::Restart::notRepeatable);
        QCOMPARE(past.branches.size(), 1U);
        QCOMPARE(fixture.cluster->clock()->rewinds(), rewinds + 2);
        QVERIFY(fixture.cluster->clock()->isPaused());
        QCOMPARE(fixture.up(), (std::vector<std::string>{"n1", "n2"}));
        QCOMPARE(fixture.cluster->status().faults.size(), 1U);
        QVERIFY(fixture.awaitEverywhere("2") && fixture.write("3"));

        const base::Nanoseconds laterNs = fixture.now();
        const std::string later = fixture.describe();
        QVERIFY(fixture.apply(control::KillNode{"n1"}));
        VERIFY_OK(fixture.cluster->rewind({laterNs}));
        QCOMPARE(fixture.describe(), later);
        // The first disks of this branch are those of the restart.
        VERIFY_OK(fixture.cluster->rewind({0, 2}));
        QCOMPARE(fixture.past().restart, control::Past::Restart::none);
        QCOMPARE(fixture.up(), (std::vector<std::string>{"n2"}));
    }

    void waitingClientsGetTheirResponsesWithoutASecondWrite() {
        namespace requests = control::requests;
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        std::vector<telemetry::ClientStatus> statuses;
        base::Nanoseconds thenNs = 0;
        {
            control::NamedClients clients(sharedOf(fixture));
            VERIFY_OK(clients.send(control::ClientRequest{"n3", requests::Watch{{"x"}}, "Carol"}, 15'000));
            const std::jthread writer([&](std::stop_token stop) {
                (void)clients.send({"n1", requests::Put{"x", "2"}, "Alice"}, 15'000, stop);
            });
            const std::jthread reader(
                [&](std::stop_token stop) { (void)clients.send({"n2", requests::Get{"x"}, "Bob"}, 15'000, stop); });
            const std::jthread locker([&](std::stop_token stop) { clients.lock("Dave", "n3", 15'000, stop, [] {}); });
            for (const char* node : {"n1", "n2", "n3"})
                QVERIFY(e2e::waitUntil([&] { return fixture.waitingRequestsAt(node) == 1; }));
            QVERIFY(e2e::waitUntil([&] { return clients.statusOf("Carol")->phase == ClientPhase::answered; }));
            thenNs = fixture.now();
            for (const char* name : {"Alice", "Bob", "Carol", "Dave"}) statuses.push_back(*clients.statusOf(name));
            QVERIFY(fixture.stepUntil([&] { return clients.statusOf("Dave")->actsAsLockHolder(); }));
        }
        VERIFY_OK(fixture.cluster->rewind({thenNs + clock::kInstantNs - 1, 0, false}));
        QCOMPARE(fixture.valueAt("n1"), "1");

        control::NamedClients clients(sharedOf(fixture));
        std::vector<std::jthread> resumed;
        for (const telemetry::ClientStatus& status : statuses) resumed.emplace_back(clients.resume(status, 15'000));
        QVERIFY(fixture.apply(control::SetClockSpeed{4}) && fixture.apply(control::RunClock{}));
        QVERIFY(e2e::waitUntil([&] { return clients.statusOf("Dave")->actsAsLockHolder(); }));
        QVERIFY(e2e::waitUntil([&] { return clients.statusOf("Carol")->count == 1; }));
        QCOMPARE(clients.statusOf("Alice")->phase, ClientPhase::answered);
        QCOMPARE(clients.statusOf("Bob")->phase, ClientPhase::answered);
        QCOMPARE(clients.statusOf("Dave")->operation.lease, statuses.back().operation.lease);
        QCOMPARE(fixture.clientOf("n1")->range("x")->kvs.at(0).version, 2);
        QCOMPARE(fixture.clientOf("n1")->leases()->size(), 1U);
    }

    void abandonedWritesAreDroppedInTheRunAndInItsReplay() {
        RAFTARIUM_SKIP_WITHOUT(!QStandardPaths::findExecutable("curl").isEmpty(), "needs curl");
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        const std::string node = fixture.others({fixture.leaderAmong(fixture.up())}).front();
        QVERIFY(fixture.apply(control::Partition{{{node}}}));
        QVERIFY(fixture.stepUntil([&] { return fixture.clientOf(node)->status()->leader == 0; }));
        const auto awaitWaiting = [&](std::uint64_t count) {
            return e2e::waitUntil([&] { return fixture.waitingRequestsAt(node) == count; });
        };
        const auto curl = [&](QProcess& process, const char* path, const QStringList& arguments = {}) {
            const QString url = QString::fromStdString(fixture.nodeOf(node).clientUrl()) + path;
            process.start("curl", QStringList{"--silent", "--noproxy", "*", url} + arguments);
        };
        std::uint64_t requests = 2;
        telemetry::ClientStatus alice;
        base::Nanoseconds waitingNs = 0;
        {
            control::NamedClients clients(sharedOf(fixture));
            const auto write = [&](const std::stop_token& stop, const char* client, const char* key) {
                (void)clients.send({node, control::requests::Put{key, "2"}, client}, e2e::kWithinMs, stop);
            };
            std::jthread canceling(write, "Alice", "x");
            const std::jthread patient(write, "Bob", "y");
            std::list<QProcess> disconnecting;
            for (const auto& [path, body] : {std::pair{"/v3/kv/deleterange", R"({"key":"eA=="})"},
                                             {"/v3/lease/grant", R"({"TTL":600})"},
                                             {"/v3/lock/lock", R"({"name":"bA=="})"},
                                             {"/v3/lock/unlock", R"({"key":"eA=="})"},
                                             {"/v3/auth/user/add", R"({"name":"u","password":"p"})"}})
                curl(disconnecting.emplace_back(), path, {"--data", body});
            requests += disconnecting.size();
            QVERIFY(awaitWaiting(requests));
            waitingNs = fixture.now();
            alice = *clients.statusOf("Alice");

            canceling.request_stop();
            for (QProcess& process : disconnecting) {
                process.kill();
                QVERIFY(process.waitForFinished(e2e::kWithinMs));
            }
            QVERIFY(awaitWaiting(1));
            QVERIFY(fixture.apply(control::HealAll{}));
            QVERIFY(fixture.stepUntil([&] { return clients.statusOf("Bob")->phase == ClientPhase::answered; }));
            QCOMPARE(clients.statusOf("Bob")->revision, 3);
        }
        QCOMPARE(fixture.valueAt(node), "1");
        const base::Nanoseconds healedNs = fixture.now();
        const std::string healed = fixture.describe();
        QVERIFY(fixture.apply(control::StepClock{true}));
        VERIFY_OK(fixture.cluster->rewind({healedNs}));
        QCOMPARE(fixture.describe(), healed);

        // A client that has attached to its replayed request can abandon that too.
        VERIFY_OK(fixture.cluster->rewind({waitingNs}));
        QCOMPARE(fixture.waitingRequestsAt(node), requests);
        control::NamedClients clients(sharedOf(fixture));
        std::jthread resumed(clients.resume(alice, e2e::kWithinMs));
        QVERIFY(e2e::waitUntil([&] {
            QProcess metrics;
            curl(metrics, "/metrics");
            metrics.waitForFinished(e2e::kWithinMs);
            return QString(metrics.readAll()).contains(QRegularExpression(R"(msg_received_total.*"Put".* 1\n)"));
        }));
        resumed.request_stop();
        QVERIFY(awaitWaiting(requests - 1));
    }

    void aCanceledRewindReturnsToTheOldDisks() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        const base::Nanoseconds thenNs = fixture.now();
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        QVERIFY(fixture.apply(control::KillNode{"n3"}) && fixture.apply(control::DelayLink{"n1", "n2", 7}));
        {
            const control::ProgressTold canceled([](std::int64_t, std::int64_t) { return false; });
            QCOMPARE(fixture.cluster->rewind({thenNs}).error().code, base::Errc::aborted);
        }
        QVERIFY(fixture.past().branches.empty());
        QCOMPARE(fixture.up(), (std::vector<std::string>{"n1", "n2"}));
        QCOMPARE(fixture.cluster->status().faults.size(), 1U);
        QVERIFY(fixture.awaitEverywhere("2"));

        // The restart is part of the run, so the moments after it can be repeated too.
        QVERIFY(fixture.write("3"));
        const base::Nanoseconds laterNs = fixture.now();
        const std::string later = fixture.describe();
        QVERIFY(fixture.apply(control::StepClock{}));
        VERIFY_OK(fixture.cluster->rewind({laterNs}));
        QCOMPARE(fixture.describe(), later);
    }

    void aKillFromOutsideIsRepeated() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        QCOMPARE(::kill(fixture.cluster->status().nodes.back().pid, SIGKILL), 0);
        QVERIFY(e2e::waitUntil([&] { return fixture.running() == 2; }));
        QVERIFY(fixture.write("2"));
        const base::Nanoseconds thenNs = fixture.now();
        const std::string then = fixture.describe();
        QVERIFY(fixture.apply(control::StartAll{}));
        VERIFY_OK(fixture.cluster->rewind({thenNs}));
        QCOMPARE(fixture.describe(), then);
    }

    void onlyMomentsBeforeACutoffCanBeContinued_data() {
        QTest::addColumn<int>("reason");
        QTest::newRow("damage") << static_cast<int>(Cutoff::Reason::replacedData);
        QTest::newRow("load") << static_cast<int>(Cutoff::Reason::load);
    }

    void onlyMomentsBeforeACutoffCanBeContinued() {
        QFETCH(int, reason);
        const auto expected = static_cast<Cutoff::Reason>(reason);
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        const base::Nanoseconds thenNs = fixture.now();
        const std::string then = fixture.describe();
        for (const control::Action& action : std::vector<control::Action>{
                 control::SetPace{control::paceOf(control::PacePreset::etcd)}, control::RunClock{}})
            QVERIFY(fixture.apply(action));
        if (expected == Cutoff::Reason::replacedData)
            QVERIFY(fixture.apply(control::StopNode{"n3"}) && fixture.apply(control::DamageStore{"n3", "x"}));
        if (expected == Cutoff::Reason::load) {
            const auto client = fixture.clientOf("n1");
            std::vector<std::jthread> readers(8);
            for (std::jthread& reader : readers)
                reader = std::jthread([&](const std::stop_token& stop) {
                    while (!stop.stop_requested()) (void)client->range("x");
                });
            QVERIFY(e2e::waitUntil([&] { return fixture.past().cutoff.has_value(); }));
        }
        QVERIFY(e2e::waitUntil([&] { return fixture.past().cutoff.has_value(); }));
        QCOMPARE(fixture.past().cutoff->reason, expected);
        QVERIFY(e2e::waitUntil([&] { return fixture.clientOf("n1")->put("x", "2").ok(); }));  // it runs on
        const base::Status refused = fixture.cluster->rewind({fixture.now()});
        QVERIFY2(refused.error().text.find(control::cutoffText(expected).english()) != std::string::npos,
                 refused.error().text.c_str());
        QVERIFY(refused.error().text.ends_with("cluster rewind --restart'"));

        const std::size_t members = fixture.names().size();
        VERIFY_OK(fixture.cluster->rewind({thenNs}));
        QCOMPARE(fixture.describe(), then);
        QVERIFY(!fixture.past().cutoff);
        VERIFY_OK(fixture.cluster->rewind({0, 1}));
        QCOMPARE(fixture.past().restart, control::Past::Restart::notRepeatable);
        QCOMPARE(fixture.names().size(), members);
        QVERIFY(fixture.awaitEverywhere("2"));
    }

    void theCommandLineRewindsAndSaves() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        const std::string then = fixture.describe();
        const QString seconds = QString::fromStdString(then.substr(0, then.find('\n')));
        const auto outputOf = [](const QStringList& arguments) {
            QProcess ctl;
            ctl.setProcessChannelMode(QProcess::MergedChannels);
            ctl.start(QString::fromStdString(RewindableCluster::binary("raftariumctl")),
                      QStringList{"cluster"} + arguments + QStringList{"--cluster", "demo"});
            return ctl.waitForFinished(e2e::kWithinMs) ? QString::fromUtf8(ctl.readAll()) : QString();
        };
        for (const QString& typed : {seconds, QString(seconds + " s"), QString("00:" + seconds)}) {
            QVERIFY(fixture.apply(control::KillNode{"n2"}));
            QVERIFY(outputOf({"rewind", typed}).startsWith("paused at " + seconds + " s, speed 1\nthe previous"));
            QCOMPARE(fixture.describe(), then);
        }
        for (const char* typed : {"soon", "nan", "1:", "1:2:3:4", "1e30"})
            QVERIFY2(outputOf({"rewind", typed}).contains("give the cluster time in seconds"), typed);
        QVERIFY(outputOf({"branches", "--delete", "2"}).startsWith("deleted branch 2"));
        QCOMPARE(outputOf({"branches"}).count("n2 was killed"), 2);
        QVERIFY(outputOf({"branches", "--rename", "3", "--title", "My crash"}).contains("My crash"));
        const QString json = outputOf({"branches", "-w", "json"});
        QVERIFY2(json.count("\"name\":\"kill n2\"") == 2 && json.contains("\"title\":\"My crash\""), qPrintable(json));
        QCOMPARE(outputOf({"branches", "--rename", "3", "--title", ""}).count("n2 was killed"), 2);
        QVERIFY(outputOf({"rewind", "--restart"}).contains("no node was restarted"));
        const QTemporaryDir folder;
        QVERIFY(outputOf({"save", folder.filePath("a.situation")}).startsWith("saved"));
    }

    void aCrashDuringARewindLeavesOneWholeRun() {
        RewindableCluster fixture;
        QVERIFY(fixture.begin());
        fixture.cluster.reset();
        const QString ctl = QString::fromStdString(RewindableCluster::binary("raftariumctl"));
        base::Rng rng(1);
        std::string previous = "1";
        for (int round = 0; round < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 200 : 4); ++round) {
            QProcess supervisor, rewind;
            supervisor.start(ctl, {"cluster", "start", "demo", "--rewindable"});
            QVERIFY(e2e::waitUntil([&] {
                auto joined = control::joinCluster("demo");
                if (joined) fixture.cluster = std::move(*joined);
                return joined && fixture.running() == 3;
            }));
            QVERIFY(fixture.apply(control::StopClock{}) && fixture.awaitEverywhere(previous));
            const QString then =
                QString::fromStdString(control::secondsText(fixture.now() - fixture.cluster->clock()->originNs()));
            const std::string next = "round " + std::to_string(round);
            QVERIFY(fixture.write(next) && fixture.awaitEverywhere(next));
            const std::size_t branches = fixture.past().branches.size();

            const std::uint32_t rewinds = fixture.cluster->clock()->rewinds();
            // The delay is the random input here: it chooses the step of the rewind that is interrupted.
            rewind.start(ctl, {"cluster", "rewind", then, "--cluster", "demo"});
            QVERIFY(e2e::waitUntil([&] { return fixture.cluster->clock()->rewinds() > rewinds; }));
            std::this_thread::sleep_for(std::chrono::microseconds(rng.below(rng.below(2) == 0 ? 30'000 : 300'000)));
            supervisor.kill();
            QVERIFY(supervisor.waitForFinished() &&
                    (rewind.state() == QProcess::NotRunning || rewind.waitForFinished()));

            auto reopened = control::openCluster("demo", fixture.program, true);
            VERIFY_OK(reopened);
            fixture.cluster = std::move(*reopened);
            QVERIFY(fixture.apply(control::StopClock{}) && fixture.apply(control::StartAll{}));
            if (fixture.past().branches.size() == branches) previous = next;
            QVERIFY(fixture.stepUntil([&] { return !fixture.leaderAmong(fixture.names()).empty(); }));
            QVERIFY2(fixture.awaitEverywhere(previous), fixture.describe().c_str());
            // The branch must be whole too, however far its files had been packed.
            if (const control::Past past = fixture.past(); past.branches.size() > branches) {
                VERIFY_OK(fixture.cluster->rewind({0, past.branches.back().number}));
                QCOMPARE(fixture.past().restart, control::Past::Restart::none);
                QVERIFY(fixture.awaitEverywhere(next));
                VERIFY_OK(fixture.cluster->deleteBranch(fixture.past().keptBranch));
                previous = next;
            }
            control::killNodes(*fixture.cluster);
            fixture.cluster.reset();
        }
    }
};

}  // namespace cluster_rewind_test

using cluster_rewind_test::TestClusterRewind;
RAFTARIUM_TEST_CLASS(TestClusterRewind)
#include "cluster_rewind.moc"
