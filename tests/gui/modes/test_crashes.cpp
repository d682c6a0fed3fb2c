// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test kills the app or a supervisor at a random moment, and checks what the next start finds.
#include "cluster/common/base/rng.h"
#include "cluster/control/client/etcd_client.h"
#include "tests/gui/modes/mode_user.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <vector>

namespace crashes_test {

using namespace raftarium;
using test::eventually;

constexpr const char* kCluster = "crash";

void startProgram(QProcess& process, QStringList command) {
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    const QString program = command.takeFirst();
    process.start(qEnvironmentVariable("RAFTARIUM_BIN") + '/' + program, command);
}

// Writes keys, changes the pace and rewinds until the supervisor is gone. Returns the keys that were acknowledged.
std::vector<std::string> workUntil(const std::future<void>& killed, base::Rng& rng) {
    std::vector<std::string> acknowledged;
    std::unique_ptr<control::Cluster> cluster;
    for (int number = 0; killed.wait_for(std::chrono::milliseconds(10)) != std::future_status::ready; ++number) {
        if (!cluster) {
            if (auto joined = control::joinCluster(kCluster)) cluster = std::move(*joined);
            continue;
        }
        const std::string key = "key" + std::to_string(number);
        const std::uint64_t choice = rng.below(8);
        if (choice == 0) {
            (void)cluster->apply(control::SetPace{control::paceOf(control::PacePreset::etcd)});
        } else if (choice == 1) {  // a rewind to the present undoes no write
            (void)cluster->rewind({.toNs = cluster->clock()->latest(), .mayUndoOthersWrites = true});
            (void)cluster->apply(control::RunClock{});
        } else if (cluster->apply(control::SetClockSpeed{4}) && cluster->apply(control::Put{key, "1"})) {
            acknowledged.push_back(key);
        }
    }
    return acknowledged;
}

bool hasKeys(const std::vector<std::string>& keys) {
    const auto cluster = control::joinCluster(kCluster);
    if (!cluster || !(*cluster)->apply(control::SetPace{control::paceOf(control::PacePreset::etcd)})) return false;
    client::ClientOptions options;
    for (const control::NodeStatus& node : (*cluster)->status().nodes)
        options.endpoints.push_back(node.spec.clientUrl());
    client::RangeOptions range;
    range.rangeEnd = "kez";
    const auto found = client::EtcdClient::create(options)->range("key", range);
    return found && std::ranges::all_of(keys, [&found](const std::string& key) {
               return std::ranges::contains(found->kvs, key, &client::KeyValue::key);
           });
}

class TestCrashes : public QObject {
    Q_OBJECT

private slots:
    void theNextStartHasEveryAcknowledgedWrite_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 100 : 3); ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void theNextStartHasEveryAcknowledgedWrite() {
        QFETCH(int, seed);
        base::Rng rng(static_cast<std::uint64_t>(seed));
        const QTemporaryDir home;
        for (const char* name : {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
            qputenv(name, home.path().toUtf8());
        const QStringList app{"raftarium", "-platform", "offscreen"}, open{"--open", kCluster, "--nodes", "3"};
        const QStringList supervisor{"raftariumctl", "cluster", "start", kCluster, "--nodes", "3"};
        const std::array commands{
            app + QStringList{"--lesson", "leader-dies"},     supervisor + QStringList{"--rewindable"},
            app + QStringList{"--exercise", "pick-a-leader"}, app + open,
            app + open + QStringList{"--pace", "paper"},      app + open + QStringList{"--pace", "etcd"},
            supervisor + QStringList{"--pace", "etcd"}};

        QProcess victim;
        startProgram(victim, commands.at(static_cast<std::size_t>(seed) % commands.size()));
        QVERIFY(victim.waitForStarted());
        const auto killed = std::async(std::launch::async, [pid = victim.processId(), lifeMs = rng.below(5000)] {
            std::this_thread::sleep_for(std::chrono::milliseconds(lifeMs));
            ::kill(static_cast<pid_t>(pid), SIGKILL);
        });
        const std::vector<std::string> acknowledged = workUntil(killed, rng);
        QVERIFY(victim.waitForFinished());
        QCOMPARE(victim.exitCode(), SIGKILL);

        QProcess next;
        startProgram(next, app + open);
        QVERIFY(eventually([&] { return next.state() == QProcess::NotRunning || hasKeys(acknowledged); }));
        QCOMPARE(next.state(), QProcess::Running);
        QCOMPARE(control::listClusters()->size(), 1);
        next.terminate();
        QVERIFY(next.waitForFinished());
    }
};

}  // namespace crashes_test

using crashes_test::TestCrashes;
RAFTARIUM_TEST_CLASS(TestCrashes)
#include "test_crashes.moc"
