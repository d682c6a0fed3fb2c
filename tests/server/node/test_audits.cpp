// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests break each audited invariant on purpose, to show that the audits can fail (cluster/common/base/audit.h).
#include "cluster/common/base/audit.h"
#include "cluster/server/mvcc/backend/key_value_record.h"
#include "cluster/server/mvcc/index/row_key.h"
#include "cluster/server/node/loop/turn_audit.h"
#include "cluster/server/storage/wal/wal_audit.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "tests/runner/test_class.h"
#include "tests/server/mvcc/store_fixture.h"

#include <QtTest>

using namespace raftarium;

namespace {

template <typename Outcome>
QString auditError(const Outcome& outcome) {
    return outcome ? QString() : QString::fromStdString(outcome.error().text);
}

void overwriteRow(mvcc::Backend& backend, const mvcc::KeyValueView& kv) {
    std::string record;
    mvcc::appendKeyValue(record, kv);
    backend.put(mvcc::Bucket::key, mvcc::encodeRevision({kv.modRevision, 0}), record);
}

std::vector<raft::Entry> entriesAt(std::initializer_list<raft::Index> indexes) {
    std::vector<raft::Entry> entries;
    for (const raft::Index index : indexes) entries.emplace_back().index = index;
    return entries;
}

}  // namespace

class TestAudits : public QObject {
    Q_OBJECT
private slots:
    void testsRunWithAudits() { QVERIFY(base::auditsEnabled()); }

    void theIndexIsComparedWithTheBackend() {
        mvcc::test::StoreFixture f;
        f.get<mvcc::LeaseGrantResult>(mvcc::LeaseGrantOp{7, 60});
        const std::int64_t revision = f.put("a", "1", 7);
        const mvcc::KeyValueView row{"a", "1", revision, revision, 1, 7};
        QCOMPARE(auditError(f.store->audit()), QString());

        mvcc::KeyValueView changed = row;
        changed.version = 2;
        overwriteRow(f.backend, changed);
        QCOMPARE(auditError(f.store->audit()),
                 "key 0x61: the index and the backend differ in its version or create revision");
        changed = row;
        changed.lease = 0;
        overwriteRow(f.backend, changed);
        QCOMPARE(auditError(f.store->audit()), "key 0x61: it is attached to a lease that its row lacks");
        f.backend.remove(mvcc::Bucket::key, mvcc::encodeRevision({revision, 0}));
        QCOMPARE(auditError(f.store->audit()), "key 0x61: the backend has no row for its revision 2");

        overwriteRow(f.backend, row);
        QCOMPARE(auditError(f.store->audit()), QString());
        changed.modRevision = revision + 1;
        overwriteRow(f.backend, changed);
        QCOMPARE(auditError(f.store->audit()), "the backend has 2 rows, but the index has 1");
    }

    void watchersOfEveryGroupAreCounted() {
        mvcc::test::StoreFixture f;
        mvcc::test::CollectingSink open, full;
        full.capacity = 0;
        mvcc::WatchRequest request;
        request.key = "a";
        request.rangeEnd = "z";
        QVERIFY(f.store->createWatch(f.store->openWatchStream(open), request).ok());
        QVERIFY(f.store->createWatch(f.store->openWatchStream(full), request).ok());
        request.startRevision = f.put("a", "1");
        QVERIFY(f.store->createWatch(f.store->openWatchStream(open), request).ok());
        const auto watchers = f.store->watchers();
        QCOMPARE(watchers.at(0).group, mvcc::WatcherGroup::synced);
        QCOMPARE(watchers.at(1).group, mvcc::WatcherGroup::victim);
        QCOMPARE(watchers.at(2).group, mvcc::WatcherGroup::unsynced);
        QCOMPARE(f.store->audit().value(), 4U);  // one row and three watchers
    }

    void indexesAreOrderedAndNeverDecrease() {
        const mvcc::test::StoreFixture f;
        node::NodeStatus valid;
        valid.term = 2;
        valid.applied = 5;
        valid.commit = valid.durableIndex = valid.lastIndex = 7;
        const auto errorWith = [&](std::uint64_t node::NodeStatus::* field, std::uint64_t value) {
            node::TurnAudit audit;
            node::NodeStatus changed = valid;
            changed.*field = value;
            const base::Status first = audit.check(valid, *f.store);
            return auditError(first ? audit.check(changed, *f.store) : first);
        };
        using Status = node::NodeStatus;
        QCOMPARE(errorWith(&Status::applied, 7), QString());
        QCOMPARE(errorWith(&Status::applied, 8), "the applied index 8 exceeds the commit index 7");
        QCOMPARE(errorWith(&Status::durableIndex, 4), "the applied index 5 exceeds the durable index 4");
        QCOMPARE(errorWith(&Status::commit, 8), "the commit index 8 exceeds the last index 7");
        QCOMPARE(errorWith(&Status::term, 1), "the previous term 2 exceeds the term 1");
        QCOMPARE(errorWith(&Status::commit, 6), "the previous commit index 7 exceeds the commit index 6");
        QCOMPARE(errorWith(&Status::applied, 4), "the previous applied index 5 exceeds the applied index 4");
    }

    void theLoopAuditsTheStoreRepeatedly() {
        mvcc::test::StoreFixture f;
        for (int i = 0; i < 20; ++i) f.put("a", "1");
        node::TurnAudit audit;
        QVERIFY(audit.check({}, *f.store).ok());
        f.backend.remove(mvcc::Bucket::key, mvcc::encodeRevision({3, 0}));
        int turns = 0;
        while (turns < 20 && audit.check({}, *f.store)) ++turns;
        QVERIFY(turns < 20);
    }

    void walRecordsAreInOrder() {
        storage::WalOrderAudit valid(0);
        QVERIFY(valid.append(entriesAt({1, 2, 3}), {2, 1, 2}).ok());
        const auto errorWith = [&](std::initializer_list<raft::Index> indexes, const raft::HardState& state) {
            return auditError(storage::WalOrderAudit(valid).append(entriesAt(indexes), state));
        };
        QCOMPARE(errorWith({3, 4}, {3, 2, 4}), QString());
        QCOMPARE(errorWith({5}, {}), "WAL entry 5 follows entry 3");
        QCOMPARE(errorWith({4, 4}, {}), "WAL entry 4 follows entry 4");
        QCOMPARE(errorWith({2}, {}), "WAL entry 2 replaces a committed entry");
        QCOMPARE(errorWith({}, {1, 1, 2}), "the term in the WAL decreases");
        QCOMPARE(errorWith({}, {2, 1, 1}), "the commit index in the WAL decreases");
        QCOMPARE(errorWith({}, {2, 1, 4}), "the commit index in the WAL is past its last entry");
        QCOMPARE(errorWith({}, {2, 3, 2}), "the vote in the WAL changes within a term");
        QVERIFY(!valid.installSnapshot(1).ok());
        QVERIFY(valid.installSnapshot(10).ok());
        QCOMPARE(errorWith({11}, {2, 1, 10}), QString());
    }

    void walRecordsContinueTheCrcChain() {
        storage::WalEncoder encoder(5);
        encoder.addCrc();
        const std::string crcRecord = encoder.buffer();
        encoder.clearBuffer();
        encoder.addState({1, 2, 3});
        encoder.addState({2, 2, 3});
        const std::string& states = encoder.buffer();
        QVERIFY(storage::auditCrcChain(crcRecord + states, 5).ok());
        QVERIFY(!storage::auditCrcChain(crcRecord, 6).ok());
        QVERIFY(!storage::auditCrcChain(states, 6).ok());
        QVERIFY(!storage::auditCrcChain(states + states, 5).ok());
        QVERIFY(!storage::auditCrcChain(states.substr(0, states.size() - 8), 5).ok());
    }
};

RAFTARIUM_TEST_CLASS(TestAudits)
#include "test_audits.moc"
