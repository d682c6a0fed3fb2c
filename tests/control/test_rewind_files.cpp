// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests take a cluster's files through the steps of a rewind, without any node.
#include "cluster/control/controller.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/socket/rewind_protocol.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>
#include <optional>
#include <set>
#include <sys/syscall.h>
#include <unistd.h>

namespace rewind_files_test {

thread_local bool recordsSyncs = false;
std::set<std::string> syncedPaths;

}  // namespace rewind_files_test

#ifndef Q_MOC_RUN
// This replaces the C library's function in the whole test program.
extern "C" int fsync(int descriptor) {
    if (rewind_files_test::recordsSyncs) {
        std::error_code error;
        const std::string link = "/proc/self/fd/" + std::to_string(descriptor);
        rewind_files_test::syncedPaths.insert(std::filesystem::read_symlink(link, error).string());
    }
    return static_cast<int>(::syscall(SYS_fsync, descriptor));
}
#endif

namespace rewind_files_test {

using namespace raftarium;

class TestRewindFiles : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;
    control::ClusterSpec m_spec;

    std::string path(const std::string& name) const { return m_spec.directory + name; }
    bool wasSynced(const std::string& name) const {
        return syncedPaths.contains(std::filesystem::canonical(path(name)).string());
    }

private slots:
    void init() {
        m_folder.emplace();
        qputenv("XDG_DATA_HOME", m_folder->filePath("data").toUtf8());
        m_spec = control::createCluster({.name = "demo", .nodes = 1}).value();
        std::filesystem::create_directories(path("/n1/member/wal"));
        std::ofstream(path("/n1/member/wal/0.wal")) << "entries";
        QVERIFY(control::createSession(m_spec).ok());
        recordsSyncs = true;
    }
    void cleanup() { recordsSyncs = false; }

    // After a return to a branch, the branch is deleted, and these are the only copy of its disks.
    void installedDisksAreDurable() {
        QVERIFY(control::parkRun(m_spec.directory).ok());
        syncedPaths.clear();
        QVERIFY(control::installDisks(m_spec, control::lastDisksOf(control::parkedDirectory(m_spec.directory))).ok());
        for (const char* name : {"", "/n1", "/n1/member", "/n1/member/wal"}) QVERIFY2(wasSynced(name), name);
    }

    void theFolderOfBranchesIsDurable() {
        QVERIFY(control::parkRun(m_spec.directory).ok());
        syncedPaths.clear();
        control::Branch branch;
        branch.number = 1;
        QVERIFY(control::keepParkedRun(m_spec.directory, branch).ok());
        QVERIFY(wasSynced("") && wasSynced("/branches"));
    }

    void exactlyOneRunIsCurrent() {
        QVERIFY(control::auditOneCurrentRun(m_spec.directory).ok());
        QVERIFY(control::parkRun(m_spec.directory).ok());
        QVERIFY(!control::auditOneCurrentRun(m_spec.directory).ok());
        QVERIFY(control::createSession(m_spec).ok());
        QVERIFY(!control::auditOneCurrentRun(m_spec.directory).ok());
        QVERIFY(control::returnToParkedRun(m_spec.directory).ok());
        QVERIFY(control::auditOneCurrentRun(m_spec.directory).ok());
    }

    void parkedDisksAreComplete() {
        const std::vector<std::string> disks{"n1"};
        QVERIFY(!control::auditParkedRun(m_spec.directory).ok());
        QVERIFY(control::parkRun(m_spec.directory).ok());
        QVERIFY(control::auditParkedRun(m_spec.directory, disks).ok());
        std::filesystem::remove_all(path("/parked/disks/n1"));
        QVERIFY(!control::auditParkedRun(m_spec.directory, disks).ok());
    }

    void onlyAConfirmationIsSentAsExists() {
        using base::Errc;
        const base::Status asks = control::rewindStatusToProtocol(base::Error{Errc::needsConfirmation, {}});
        QCOMPARE(asks.error().code, Errc::exists);
        QCOMPARE(control::rewindStatusFromProtocol(asks).error().code, Errc::needsConfirmation);
        const base::Status failed = control::rewindStatusToProtocol(base::Error{Errc::exists, {}});
        QCOMPARE(control::rewindStatusFromProtocol(failed).error().code, Errc::ioError);
    }

    void inputsAndDigestsAreOrdered() {
        control::Run run;
        run.beginNs = 1000;
        run.inputs.resize(2);
        run.digests.resize(2);
        QVERIFY(!control::auditRunOrder(run).ok());
        run.inputs[0].atNs = 2000;
        QVERIFY(!control::auditRunOrder(run).ok());
        run.inputs[1].atNs = 2000;
        QVERIFY(control::auditRunOrder(run).ok());
        run.digests[0].atNs = 2000;
        QVERIFY(!control::auditRunOrder(run).ok());
    }
};

}  // namespace rewind_files_test

using rewind_files_test::TestRewindFiles;
RAFTARIUM_TEST_CLASS(TestRewindFiles)
#include "test_rewind_files.moc"
