// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which files are measured for the metrics (node/start/measured_files.h).
#include "cluster/server/node/start/measured_files.h"
#include "tests/runner/test_class.h"
#include "tests/server/node/histogram_count.h"
#include "tests/support/memory_file_system.h"

#include <QTest>

#include <atomic>
#include <thread>

using namespace raftarium;

namespace {

struct FilesFixture {
    FilesFixture() { (void)memory.createDirectories("/d"); }
    void write(const std::string& path, base::OpenMode mode = base::OpenMode::createNew) {
        auto file = files.open(path, mode, 0600);
        QVERIFY(file.ok());
        QVERIFY((*file)->writeAt(0, "12345").ok());
        QVERIFY((*file)->syncData().ok());
        QVERIFY((*file)->sync().ok());
        QCOMPARE((*file)->readAt(0, 9).ok(), true);
    }
    storage::MemoryFileSystem memory;
    base::ManualClock clock;
    node::Figures figures;
    node::MeasuredFiles files{memory, clock, figures};
};

}  // namespace

class TestMeasuredFiles : public QObject {
    Q_OBJECT
private slots:
    void segmentsOfTheLog() {
        FilesFixture f;
        for (const char* path : {"/d/0000000000000000-0000000000000000.wal", "/d/0.tmp", "/d/1.tmp"}) f.write(path);
        QCOMPARE(node::countOf(f.figures.walWrite), std::uint64_t{3});
        QCOMPARE(node::countOf(f.figures.walSync), std::uint64_t{6});
        QCOMPARE(f.figures.walBytes.value(), std::uint64_t{15});
        QCOMPARE(node::countOf(f.figures.snapshotSync), std::uint64_t{0});
    }
    void snapshots() {
        FilesFixture f;
        f.write("/d/0000000000000002-0000000000000064.snap.tmp");
        QCOMPARE(node::countOf(f.figures.snapshotSync), std::uint64_t{1});
        QCOMPARE(node::countOf(f.figures.snapshotSave), std::uint64_t{1});
        QCOMPARE(node::countOf(f.figures.walWrite), std::uint64_t{0});
    }
    void nothingElse() {
        FilesFixture f;
        f.write("/d/backend.lmdb");
        f.write("/d/tmp.send.1.1");
        QVERIFY(f.files.open("/d/backend.lmdb", base::OpenMode::read, 0).ok());
        QVERIFY(f.files.exists("/d/backend.lmdb"));
        QCOMPARE(node::countOf(f.figures.walWrite) + countOf(f.figures.walSync) + countOf(f.figures.snapshotSave),
                 std::uint64_t{0});
    }

    // control's disk faults (node/start/disk_gate.h)
    void aSickDisk() {
        FilesFixture f;
        node::DiskGate gate;
        node::MeasuredFiles files(f.memory, f.clock, f.figures, &gate);
        auto log = files.open("/d/0.tmp", base::OpenMode::createNew, 0600);
        auto other = files.open("/d/backend.lmdb", base::OpenMode::createNew, 0600);
        QVERIFY(log.ok() && other.ok());
        (*log)->renamedTo("/d/1.wal");
        gate.set({0, true});
        const base::Status failed = (*log)->syncData();
        QCOMPARE(failed.error().text, std::string("cannot sync /d/1.wal: Input/output error"));
        QVERIFY((*other)->sync().ok());  // it is the log's disk alone
        // A sync that takes an hour ends when the disk is healed.
        gate.set({3600 * base::kSecond, false});
        std::atomic<bool> synced{false};
        std::thread writer([&] { synced = (*log)->syncData().ok(); });
        gate.set({});
        writer.join();
        QVERIFY(synced);
        gate.set({3600 * base::kSecond, true});
        gate.open();
        QVERIFY((*log)->syncData().ok());
    }
};
RAFTARIUM_TEST_CLASS(TestMeasuredFiles)
#include "test_measured_files.moc"
