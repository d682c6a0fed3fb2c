// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that WalFollower reads each record of a growing WAL exactly once.
#include "cluster/control/evidence/sources/wal_follower.h"
#include "cluster/server/storage/wal/wal.h"
#include "tests/control/evidence/scripted_node.h"
#include "tests/runner/test_class.h"
#include "tests/support/memory_file_system.h"

#include <numeric>

namespace raftarium::evidence::test {

class TestWalFollower : public QObject {
    Q_OBJECT

    static std::vector<raft::Index> readIndexes(WalFollower& follower) {
        std::vector<raft::Index> indexes;
        follower.read([&indexes](const WalInput& record) {
            if (const auto* entry = std::get_if<raft::Entry>(&record.content)) indexes.push_back(entry->index);
        });
        return indexes;
    }

private slots:
    void followsAcrossSegments() {
        storage::MemoryFileSystem fs;
        WalFollower follower(fs, "/n1");
        QVERIFY(readIndexes(follower).empty());
        QVERIFY(fs.createDirectories("/n1/member").ok());
        const auto wal = storage::Wal::create(fs, "/n1/member/wal", {1, 7}, {.segmentBytes = 4096});
        QVERIFY(wal.ok());
        std::vector<raft::Index> seen, expected(60);
        std::iota(expected.begin(), expected.end(), 1);
        for (const raft::Index index : expected) {
            (*wal)->append({entryOf(index, 1, std::string(index * 100, 'x'))}, {1, 0, index});
            QVERIFY((*wal)->flush(true).ok());
            if (index % 6 != 0) continue;
            std::ranges::copy(readIndexes(follower), std::back_inserter(seen));
            QCOMPARE(seen.back(), index);
        }
        QVERIFY(seen == expected);
        QVERIFY(storage::listWalSegments(fs, "/n1/member/wal")->size() > 10);

        QVERIFY((*wal)->release(60, 3).ok());
        WalFollower late(fs, "/n1");
        const std::vector<raft::Index> newest = readIndexes(late);
        QVERIFY(newest.front() > 1 && newest.back() == 60);
    }

    void waitsForAHalfWrittenRecord() {
        storage::MemoryFileSystem fs;
        QVERIFY(fs.createDirectories("/n1/member/wal").ok());
        const auto file = fs.open("/n1/member/wal/" + storage::walSegmentName({}), base::OpenMode::createNew);
        QVERIFY(file.ok() && (*file)->preallocate(1 << 16).ok());
        storage::WalEncoder encoder;
        encoder.addCrc();
        encoder.addEntry(entryOf(1, 1, std::string(1500, 'x')));
        encoder.addEntry(entryOf(2, 1, "y"));
        const std::string_view bytes = encoder.buffer();
        WalFollower follower(fs, "/n1");
        std::vector<raft::Index> seen;
        for (std::size_t offset = 0; offset < bytes.size(); ++offset) {
            QVERIFY((*file)->writeAt(offset, bytes.substr(offset, 1)).ok());
            std::ranges::copy(readIndexes(follower), std::back_inserter(seen));
            QVERIFY(offset > 1500 || seen.empty());
        }
        QVERIFY((seen == std::vector<raft::Index>{1, 2}));
    }

    void aPurgedWalHasNoMembersUntilItsSnapshot() {
        Inference core(1, {}, [](const telemetry::Event&) {});
        storage::WalEncoder encoder;
        encoder.addEntry(entryOf(900, 4));
        core.onWalRecord({{}, encoder.buffer(), memberChange(900, 4, raft::ConfChangeType::addNode, 5)});
        core.onWalRecord({{}, encoder.buffer(), raft::HardState{4, 0, 900}});
        core.onWalEnd();
        const telemetry::FullState state = core.state();
        QVERIFY(state.firstIndex == 900 && state.durableIndex == 900 && state.commitIndex == 900);
        QVERIFY(state.configuration.voters.empty());
    }
};

RAFTARIUM_TEST_CLASS(TestWalFollower)

}  // namespace raftarium::evidence::test

#include "test_wal_follower.moc"
