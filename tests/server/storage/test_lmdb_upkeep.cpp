// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover what a defragmentation means for the writer and for the quota.
#include "cluster/server/storage/backend/lmdb_backend.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <future>
#include <unistd.h>

using namespace raftarium;
using mvcc::Bucket;

class TestLmdbUpkeep : public QObject {
    Q_OBJECT
private slots:
    // The commit is held back, so the defragmentation cannot finish before the writes do.
    void theWriterDoesNotWaitForADefragmentation() {
        std::promise<void> release;
        storage::LmdbOptions options{1ULL << 30, false, 64 << 10};
        options.committing = [released = release.get_future().share()] { return released.wait(), std::int64_t{0}; };
        options.committed = [](std::int64_t) {};
        const QTemporaryDir directory;
        const auto backend = storage::openLmdbBackend(directory.filePath("db").toStdString(), options).value();
        backend->put(Bucket::key, "first", "v");
        backend->commitAsync(nullptr);
        auto defragmented = std::async(std::launch::async, [&] { return backend->defragment(); });
        auto written = std::async(std::launch::async, [&] {
            for (int i = 0; i < 100; ++i) backend->put(Bucket::key, "k" + std::to_string(i), std::string(10'000, 'v'));
        });
        const bool progressed = written.wait_for(std::chrono::seconds(30)) == std::future_status::ready;
        release.set_value();
        written.get();
        QVERIFY(progressed);
        QVERIFY(defragmented.get());
        QVERIFY(backend->commit());
        QVERIFY(backend->get(Bucket::key, "first") && backend->get(Bucket::key, "k99"));
    }

    // etcd's own alarm test uses a quota of 13 pages.
    void aTinyQuotaHasRoomAfterADefragmentation() {
        const std::int64_t page = sysconf(_SC_PAGESIZE), quota = 13 * page;
        const QTemporaryDir directory;
        const auto backend = storage::openLmdbBackend(directory.filePath("db").toStdString(), {}).value();
        const auto commitSmallRows = [&] {
            for (const Bucket bucket : {Bucket::meta, Bucket::alarm, Bucket::key}) backend->put(bucket, "small", "v");
            return backend->commit();
        };
        for (const Bucket bucket : {Bucket::members, Bucket::cluster, Bucket::auth}) backend->put(bucket, "k", "v");
        backend->put(Bucket::key, "large", std::string(static_cast<std::size_t>(quota), 'v'));
        for (int i = 0; i < 3; ++i) QVERIFY(commitSmallRows());
        QVERIFY(backend->size().expected() > quota);
        backend->remove(Bucket::key, "large");
        QVERIFY(backend->commit());
        QVERIFY(backend->defragment());
        for (int i = 0; i < 10; ++i) {
            QVERIFY(commitSmallRows());
            QVERIFY2(backend->size().expected() < quota, qPrintable(QString::number(backend->size().total / page)));
        }
    }
};

RAFTARIUM_TEST_CLASS(TestLmdbUpkeep)
#include "test_lmdb_upkeep.moc"
