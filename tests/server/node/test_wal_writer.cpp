// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check what a batch of writes leaves in the WAL when the process is then killed.
#include "cluster/server/node/loop/wal_writer.h"
#include "tests/runner/test_class.h"
#include "tests/support/memory_file_system.h"

#include <QTest>

namespace raftarium::node {

class TestWalWriter : public QObject {
    Q_OBJECT
private slots:
    // The followers can commit an entry before the leader's writer has woken up.
    void aCommitIndexWaitsForTheNextEntry() {
        storage::MemoryFileSystem files;
        const base::ManualClock clock;
        QVERIFY(files.createDirectories("/d").ok());
        std::vector<LogWrite> batch;
        for (const raft::Index index : {1U, 2U}) {
            batch.emplace_back().entries = {{1, index, raft::EntryType::normal, {}}};
            batch.back().sync = true;
            batch.emplace_back().state = {1, 1, index};
        }
        QVERIFY(
            LogJob({&files, storage::Wal::create(files, "/d/wal", {1, 1}, {}).value(), "/d"}, clock).run(batch).synced);

        storage::WalContent content;
        QVERIFY(storage::Wal::open(files, "/d/wal", {}, {}, content).ok());
        QCOMPARE(content.lastIndex(), 2U);
        QCOMPARE(content.hardState.commit, 1U);
    }

    // The node takes lastIndex as its durable index, which must not fall behind the snapshot that it has applied.
    void aSnapshotReplacesEarlierEntriesOfItsBatch() {
        storage::MemoryFileSystem files;
        const base::ManualClock clock;
        QVERIFY(files.createDirectories("/d").ok());
        raft::Snapshot snapshot;
        snapshot.metadata.index = 100;
        snapshot.metadata.term = 2;
        std::vector<LogWrite> batch(2);
        batch[0].entries = {{1, 1, raft::EntryType::normal, {}}};
        batch[1].received = std::make_shared<const raft::Snapshot>(snapshot);
        const LogDone done =
            LogJob({&files, storage::Wal::create(files, "/d/wal", {1, 1}, {}).value(), "/d"}, clock).run(batch);
        QVERIFY(done.status.ok());
        QCOMPARE(done.lastIndex, 100U);
    }
};

RAFTARIUM_TEST_CLASS(TestWalWriter)

}  // namespace raftarium::node

#include "test_wal_writer.moc"
