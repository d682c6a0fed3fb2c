// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how the etcd program is chosen, and how an etcd node and its proxy start and stop. The programs are
// scripts that only print a version, and the processes are fakes.
#include "cluster/common/base/url.h"
#include "cluster/control/chaos/cluster_chaos.h"
#include "cluster/control/engine.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/settings.h"
#include "tests/control/patience.h"
#include "tests/control/recorder.h"
#include "tests/control/supervisor_fixture.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QScopeGuard>
#include <QTest>

#include <algorithm>
#include <filesystem>
#include <fstream>

using namespace raftarium;
using namespace raftarium::control;
using control::testing::SupervisorFixture;
using observe::ProcessState;

class TestSupervisorEtcd : public QObject {
    Q_OBJECT
    static constexpr pid_t kEtcdPid = 1001, kProxyPid = 1002;  // the first two processes of a FakeHost

private slots:
    void initTestCase() {
        m_etcd = script("etcd", "etcd Version: 3.5.16");
        script("raftariumctl", "");
        qputenv("RAFTARIUM_BIN", m_programs.path().toUtf8());
    }

    void programIsFound() {
        const QByteArray home = qgetenv("HOME"), path = qgetenv("PATH");
        const QString current = QDir::currentPath();
        const auto restore = qScopeGuard([&] {
            qputenv("HOME", home);
            qputenv("PATH", path);
            QDir::setCurrent(current);
        });
        qputenv("HOME", m_programs.path().toUtf8());
        qputenv("PATH", m_programs.path().toUtf8());
        QVERIFY(QDir(m_programs.path()).mkdir("below") && QDir::setCurrent(m_programs.filePath("below")));
        for (const char* given : {"", "etcd", "~", "~/etcd", "..", "../etcd", "./../below/../etcd"}) {
            const auto found = findEtcdProgram(given);
            QVERIFY2(found.ok(), given);
            QVERIFY2(found->starts_with('/') && std::filesystem::equivalent(*found, m_etcd), found->c_str());
        }
        QCOMPARE(etcdVersion("").value(), std::string("3.5.16"));
    }

    void unusableProgramCreatesNothing() {
        const control::testing::TemporaryHome home;
        const std::string text = m_programs.filePath("text").toStdString();
        std::ofstream(text) << "not a program";
        const std::pair<std::string, const char*> cases[] = {
            {m_etcd + "-missing", "does not exist"},
            {home.directory.path().toStdString(), "/etcd does not exist"},
            {text, "is not an executable file"},
            {script("etcdctl", "etcdctl version: 3.5.16"), "is not the etcd server"},
            {script("ours", "etcd Version: 3.5.28\nRaftarium version: 1.0.0"), "is not the etcd server"},
            {script("older", "etcd Version: 3.3.27"), "is etcd 3.3.27, which Raftarium cannot run"}};
        for (const auto& [program, says] : cases) {
            const auto made = createCluster({.name = "demo", .engine = EngineKind::etcd, .etcdProgram = program});
            QVERIFY2(!made.ok(), program.c_str());
            QVERIFY2(made.error().text.find(says) != std::string::npos, made.error().text.c_str());
        }
        QVERIFY(!std::filesystem::exists(clustersDirectory()));
    }

    void newerReleasesRunWithTheirOwnFlags() {
        for (const std::string version : {"3.5.16", "3.6.14", "3.7.1", "3.8.0-alpha.0"}) {
            QCOMPARE(etcdVersion(script("newer", ("etcd Version: " + version).c_str())).value(), version);
            QCOMPARE(untestedEtcdWarning(version).has_value(), version.starts_with("3.8"));
            QCOMPARE(checkMixesWithRaftarium(version).ok(), version < "3.7");
            std::vector<std::string> flags{"--experimental-corrupt-check-time=1s"};
            adaptEtcdFlags(version, flags);
            QCOMPARE(flags[0] == "--corrupt-check-time=1s", !version.starts_with("3.5"));
        }
    }

    void theLearnerInARemoteClusterHasNoQuota() {
        ClusterSpec spec;
        spec.nodes.emplace_back();
        const auto lacksQuota = [&] {
            const auto flags = engineOf(EngineKind::raftarium).arguments(spec, spec.nodes[0]);
            return std::ranges::count(flags, "--quota-backend-bytes=-1") == 1;
        };
        QVERIFY(!lacksQuota());
        spec.joined = JoinedCluster();
        QVERIFY(lacksQuota());
    }

    void socketsAvoidAFolderThatNoUrlCanName() {
        QVERIFY(QDir(m_programs.path()).mkdir("my data"));
        const auto url = base::Url::parse(privateClientUrl(m_programs.filePath("my data").toStdString()).value());
        QVERIFY(url.ok() && std::filesystem::remove(std::filesystem::path(url->host).parent_path()));
    }

    void mixedClusterKeepsProgramAndRealPace() {
        const control::testing::TemporaryHome home;
        const auto made = createCluster(
            {.name = "demo", .nodes = 3, .engine = EngineKind::etcd, .etcdNodes = 2, .etcdProgram = m_etcd});
        QVERIFY(made.ok());
        QVERIFY(made->timing == (PaceSpec{600, 3000, 300}));
        const ClusterSpec read = readSpec(made->directory).value();
        QVERIFY(read.nodes[0].engine == EngineKind::raftarium && read.nodes[0].program.empty());
        QVERIFY(read.nodes[1].engine == EngineKind::etcd && read.nodes[2].program == m_etcd);
        QVERIFY(etcdPace({300, 1600, 5}) == (PaceSpec{300, 1500, 5}));
        QVERIFY(etcdPace({10, 20, 0}) == (PaceSpec{10, 50, 0}));
    }

    void etcdWaitsUntilItsProxyHasTheFaults() {
        SupervisorFixture fixture(etcdNodes(2));
        QVERIFY(fixture.processes.start("n1").ok());
        QCOMPARE(fixture.table.status().nodes[0].pid, kEtcdPid);
        QCOMPARE(fixture.table.status().nodes[0].version, std::string("3.5.16"));
        QCOMPARE(fixture.host.argumentsOf(kProxyPid).back(), "--pid=" + std::to_string(kEtcdPid));
        QVERIFY(fixture.processes.pause("n1").ok() && fixture.processes.resume("n1").ok());
        QVERIFY(fixture.host.isFrozen(kEtcdPid) && !fixture.host.isFrozen(kProxyPid));

        Recorder recorder;
        const NodeAccess access = recorder.access();
        Settings settings(fixture.table, access);
        const auto end = qScopeGuard([&] { fixture.table.end(); });
        const auto told = [&] { return recorder.told(fixture.table.at(0).spec.adminSocket); };
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.host.isFrozen(kEtcdPid), kWithinMs);
        QCOMPARE(told().links.size(), std::size_t{2});
        // The proxy gets changes even while etcd is paused, and is never sent a pace.
        QVERIFY(fixture.processes.pause("n1").ok());
        QVERIFY(settings.changeFaults([](FaultTable& faults) { return faults.cut("n1", "n2", true); }).ok());
        QVERIFY(told().links.front().cut);
        QCOMPARE(told().paces, 0);
    }

    void nodeStopsWhenItsProxyExits() {
        SupervisorFixture fixture(etcdNodes(1));
        QVERIFY(fixture.processes.start("n1").ok());
        fixture.host.end(kProxyPid, 1);
        QCOMPARE(fixture.stateOf("n1"), ProcessState::stopped);
        const std::string text = fixture.table.at(0).message;
        QVERIFY2(text.starts_with("etcd was stopped because its proxy is down (exited with code 1)"), text.c_str());
        QVERIFY2(text.ends_with("/logs/n1.proxy.log"), text.c_str());
    }

    void stopIsReportedAfterTheProxyExits() {
        SupervisorFixture fixture(etcdNodes(1));
        QVERIFY(fixture.processes.start("n1").ok());
        fixture.host.end(kEtcdPid, 0, SIGTERM);
        QCOMPARE(fixture.stateOf("n1"), ProcessState::starting);
        fixture.host.end(kProxyPid, 0);
        QCOMPARE(fixture.table.at(0).text.english(), std::string("stopped"));
        // A fake proxy never exits by itself, so it has to be killed too.
        QVERIFY(fixture.processes.start("n1").ok() && fixture.processes.kill("n1").ok());
        QCOMPARE(fixture.host.takeSignals(), std::string("9 9"));
        QCOMPARE(fixture.table.at(0).text.english(), std::string("killed (SIGKILL)"));
    }

    void chaosSlowsOnlyOurDisks() {
        CreateOptions options = etcdNodes(3);
        options.etcdNodes = 2;
        const SupervisorFixture fixture(options);
        const std::vector<ChaosAct> acts = planClusterChaos(fixture.table.status(), {.forMs = 3'600'000});
        std::vector<std::string> slowed;
        for (const ChaosAct& act : acts)
            if (std::holds_alternative<SlowDisk>(act.action)) slowed.push_back(act.node);
        QVERIFY(!slowed.empty());
        QCOMPARE(slowed, std::vector<std::string>(slowed.size(), "n1"));
    }

private:
    std::string script(const char* name, const std::string& output) const {
        const std::string path = m_programs.filePath(name).toStdString();
        std::ofstream(path) << "#!/bin/sh\necho '" << output << "'\n";
        std::filesystem::permissions(path, std::filesystem::perms::owner_all);
        return path;
    }
    CreateOptions etcdNodes(int count) const {
        return {.name = "demo", .nodes = count, .engine = EngineKind::etcd, .etcdProgram = m_etcd};
    }

    QTemporaryDir m_programs;
    std::string m_etcd;
};

RAFTARIUM_TEST_CLASS(TestSupervisorEtcd)
#include "test_supervisor_etcd.moc"
