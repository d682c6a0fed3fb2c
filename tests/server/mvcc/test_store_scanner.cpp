// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run the writer between the steps of a scan, where the Raft loop would run, and compare the result with
// what the store returned before the scan began.
#include "cluster/server/mvcc/store_scanner.h"
#include "tests/runner/test_class.h"
#include "tests/server/mvcc/store_fixture.h"

#include <QtTest>

#include <functional>
#include <map>

using namespace raftarium;
using namespace raftarium::mvcc;
using namespace raftarium::mvcc::test;

class TestStoreScanner : public QObject {
    Q_OBJECT
private slots:
    void resultsIgnoreTheWriter_data() {
        QTest::addColumn<QString>("read");
        QTest::addColumn<QString>("write");
        for (const char* read : {"range", "old revision", "count", "page", "sorted", "txn", "HashKV", "old HashKV"})
            for (const char* write : {"puts and deletes", "compaction", "version bounds", "installed snapshot"})
                QTest::addRow("%s during %s", read, write) << QString(read) << QString(write);
    }
    void resultsIgnoreTheWriter() {
        QFETCH(QString, read);
        QFETCH(QString, write);
        for (const int firstWriteStep : {1, 2, 4, 9}) {
            fill();
            const std::string expected = resultOf(*m_f->store, read);
            QVERIFY2(!expected.starts_with("error"), expected.c_str());
            int steps = 0;
            const StoreScanner scanner([&](const std::function<void(const Store&)>& step) {
                step(*m_f->store);
                if (++steps == firstWriteStep) disturb(write);
                if (steps > firstWriteStep) m_f->put(keyOf(steps), "later");
            });
            QCOMPARE(resultOf(scanner, read), expected);
            QVERIFY(steps >= firstWriteStep);
        }
    }

    void rowsAreReadWithoutTheGate() {
        fill();
        int steps = 0, pairsUnderGate = 0;
        PairText sink;
        const StoreScanner scanner([&](const std::function<void(const Store&)>& step) {
            const std::size_t before = sink.text.size();
            step(*m_f->store);
            if (sink.text.size() != before) ++pairsUnderGate;
            ++steps;
        });
        QVERIFY(scanner.range(rangeOf("range"), sink));
        QCOMPARE(pairsUnderGate, 0);
        QVERIFY(steps > kKeys / kKeysPerStep / 2);
        steps = 0;
        QCOMPARE(scanner.hashAll(), m_f->store->hashAll());
        QCOMPARE(steps, 1);
    }

    void errorsAreThoseOfTheFirstStep() {
        fill();
        const StoreScanner scanner([&](const std::function<void(const Store&)>& step) { step(*m_f->store); });
        PairText sink;
        RangeOp op = rangeOf("range");
        const auto deny = [](const Store&) { return base::Status(makeError(ApiError::permissionDenied)); };
        QCOMPARE(apiErrorOf(scanner.range(op, sink, deny).error()), ApiError::permissionDenied);
        op.revision = 2;
        QCOMPARE(apiErrorOf(scanner.range(op, sink).error()), ApiError::compacted);
        op.revision = m_f->store->revision() + 1;
        QCOMPARE(apiErrorOf(scanner.range(op, sink).error()), ApiError::futureRevision);
        op.revision = m_f->store->revision();
        disturb("version bounds");
        QCOMPARE(apiErrorOf(scanner.range(op, sink).error()), ApiError::compacted);
        QVERIFY(sink.text.empty());
    }

    void deletedKeysAndLargeValuesMakeAReadLarge() {
        StoreFixture f;
        for (int i = 0; i < 10; ++i) f.put(keyOf(i), std::string(1000, 'v'));
        TxnOp txn;
        txn.failure.push_back({rangeOf("range")});
        QVERIFY(StoreScanner::readsAtMost(*f.store, txn, 10, 20'000));
        QVERIFY(!StoreScanner::readsAtMost(*f.store, txn, 10, 5'000));
        f.del("k", kFromKey);
        QVERIFY(!StoreScanner::readsAtMost(*f.store, txn, 9, 20'000));
        QVERIFY(StoreScanner::hasAtMost(*f.store, {"k", kFromKey}, 10));
        QVERIFY(!StoreScanner::hasAtMost(*f.store, {"k", kFromKey}, 9));
    }

    void watchersCatchUpWithLargeRevisionsInSteps() {
        CollectingSink sink;
        StoreFixture f;
        for (int i = 0; i < 12; ++i) f.put("k", std::string(1 << 20, 'v'));
        const StreamId stream = f.store->openWatchStream(sink);
        std::map<WatchId, std::int64_t> starts;
        for (const std::int64_t start : {2, 11}) {
            WatchRequest request;
            request.key = "k";
            request.startRevision = start;
            starts[f.store->createWatch(stream, request)->id] = start;
        }
        QVERIFY(f.store->backgroundStep(1));
        f.finishBackground();
        for (auto [watch, next] : starts) {
            for (const EventPtr& event : sink.eventsOf(watch)) QCOMPARE(event->revision.main, next++);
            QCOMPARE(next, 14);
        }
    }

    void liveKeysLeaveOutDeletedKeys() {
        StoreFixture f;
        for (const char* key : {"a", "b", "c", "a"}) f.put(key, "v");
        (void)f.get<LeaseGrantResult>(LeaseGrantOp{7, 60});
        f.put("leased", "v", 7);
        QCOMPARE(f.store->figures().liveKeys, 4U);
        (void)f.get<LeaseRevokeResult>(LeaseRevokeOp{7});
        f.del("a", "c");
        f.put("b", "again");
        QCOMPARE(f.store->figures().liveKeys, 2U);
        f.restart();
        QCOMPARE(f.store->figures().liveKeys, 2U);
        f.compact(f.store->revision() - 1);
        QVERIFY(f.store->open());
        QCOMPARE(f.store->figures().liveKeys, 2U);
    }

private:
    static constexpr int kKeys = 100, kKeysPerStep = 5;

    struct PairText final : KeyValueSink {
        void add(const KeyValueView& kv) override { text += encodeKeyValue(kv); }
        std::string text;
    };

    static std::string keyOf(int i) { return "k" + std::to_string(1000 + i); }

    // Old versions, deleted keys, and a compaction that is only partly done.
    void fill() {
        StoreOptions options;
        options.scanKeysPerStep = kKeysPerStep;
        options.compactionRowsPerStep = 20;
        m_f = std::make_unique<StoreFixture>(options);
        for (int round = 0; round < 3; ++round) {
            for (int i = 0; i < kKeys; i += round + 1) m_f->put(keyOf(i * 37 % kKeys), std::to_string(round + i));
            m_f->del(keyOf(round * 30), keyOf(round * 30 + 7));
        }
        m_oldRevision = m_f->store->revision() - 20;
        (void)m_f->get<CompactResult>(CompactOp{m_oldRevision - 40});
        m_f->store->backgroundStep(1);
    }

    void disturb(const QString& write) {
        if (write == "installed snapshot") {
            StoreFixture other;
            other.put("other", "store");
            m_f->backend.replaceWith(other.backend);
            QVERIFY(m_f->store->open());
            return;
        }
        for (int i = 0; i < kKeys + 10; ++i) {
            const std::string key = keyOf(i);
            (void)m_f->get<PutResult>(
                PutOp{.key = key, .value = "new", .keepVersions = write == "version bounds" ? 1 : 0});
        }
        m_f->del(keyOf(70), keyOf(90));
        m_f->put("last", "v");
        if (write == "compaction") m_f->compact(m_f->store->revision());
    }

    RangeOp rangeOf(const QString& read) const {
        RangeOp op;
        op.range = {"k", kFromKey};
        op.countOnly = read == "count";
        if (read == "old revision") op.revision = m_oldRevision;
        if (read == "page" || read == "sorted") op.limit = 17;
        if (read == "sorted") op.sortOrder = SortOrder::descend, op.sortTarget = SortTarget::mod;
        return op;
    }
    TxnOp txnOf() const {
        TxnOp txn;
        txn.compares.push_back({CompareResult::less, CompareTarget::mod, {"k", "l"}, m_f->store->revision() + 1, {}});
        for (const char* read : {"sorted", "old revision", "count"}) txn.success.push_back({rangeOf(read)});
        return txn;
    }

    static std::string textOf(const RangeResult& result) {
        std::string text = std::to_string(result.revision) + (result.more ? "+" : "=") + std::to_string(result.count);
        for (const KeyValue& kv : result.kvs) text += " " + kv.key + "=" + kv.value;
        return text;
    }
    // `source` is the store or a scanner.
    template <typename Source>
    std::string resultOf(const Source& source, const QString& read) const {
        if (read.endsWith("HashKV")) {
            const auto hash = source.hashKv(read == "HashKV" ? 0 : m_oldRevision);
            if (!hash) return "error " + hash.error().text;
            return std::to_string(hash->hash) + " " + std::to_string(hash->revision) + " " +
                   std::to_string(hash->compactRevision);
        }
        if (read == "txn") {
            const auto txn = source.readOnlyTxn(txnOf());
            if (!txn || !txn->succeeded) return "error in the txn";
            std::string text;
            for (const OperationResult& each : txn->results) text += textOf(std::get<RangeResult>(each.result));
            return text;
        }
        PairText sink;
        const auto range = source.range(rangeOf(read), sink);
        return range ? textOf(*range) + sink.text : "error " + range.error().text;
    }

    std::unique_ptr<StoreFixture> m_f;
    std::int64_t m_oldRevision = 0;
};

RAFTARIUM_TEST_CLASS(TestStoreScanner)
#include "test_store_scanner.moc"
