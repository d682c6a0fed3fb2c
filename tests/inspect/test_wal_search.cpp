// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_search.h"
#include "tests/runner/test_class.h"
#include "tests/server/storage/wal_fixture.h"
#include "tests/support/memory_file_system.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::inspect;

class TestWalSearch : public QObject {
    Q_OBJECT
private slots:
    void everyEntryIsFoundAndReadBack() {
        storage::MemoryFileSystem fs;
        QVERIFY(fs.createDirectories("/member").ok());
        auto wal = storage::Wal::create(fs, storage::fixture::kDirectory, storage::fixture::kMetadata, {4096, true});
        QVERIFY(wal.ok());
        storage::fixture::WalWriter writer(11);
        writer.begin();
        for (int i = 0; i < 60; ++i) {
            writer.appendBatch(**wal);
            QVERIFY((*wal)->flush(true).ok());
        }
        const std::atomic<bool> stop = false;
        std::uint64_t segments = 0;
        for (const raft::Entry& entry : writer.entries) {
            const WalEntry wanted{entry.index, entry.term};
            const auto place = findWalEntry(fs, "/member", wanted, std::nullopt, stop);
            QVERIFY2(place, qPrintable(QString::number(entry.index)));
            segments = std::max(segments, place->segment);
            QVERIFY(readWalEntry(fs, "/member", *place) == wanted);
            QVERIFY(findWalEntry(fs, "/member", {entry.index, 0}, std::nullopt, stop) == place);
            // From the record itself, as from a write that holds it.
            QVERIFY(findWalEntry(fs, "/member", wanted, place, stop) == place);
        }
        QVERIFY2(segments > 1, "more than one file");
        const std::uint64_t last = writer.entries.back().index;
        QVERIFY(!findWalEntry(fs, "/member", {last + 1, writer.state.term}, std::nullopt, stop));
        QVERIFY(!findWalEntry(fs, "/nowhere", {1, 1}, std::nullopt, stop));
        QVERIFY2(!readWalEntry(fs, "/member", {0, 0}), "a checksum stands there");
        QVERIFY2(!readWalEntry(fs, "/member", {0, 8}), "no record begins there");
        const std::atomic<bool> stopped = true;
        QVERIFY(!findWalEntry(fs, "/member", {last, writer.entries.back().term}, std::nullopt, stopped));
    }
};

RAFTARIUM_TEST_CLASS(TestWalSearch)
#include "test_wal_search.moc"
