// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/telemetry/telemetry_publisher.h"
#include "cluster/server/node/telemetry/wal_reports.h"
#include "cluster/server/node/telemetry/watch_queue_reports.h"
#include "cluster/server/storage/wal/wal_reader.h"
#include "tests/runner/test_class.h"
#include "tests/server/node/fake_host.h"
#include "tests/server/storage/wal_fixture.h"
#include "tests/support/memory_file_system.h"

#include <QtTest>

using namespace raftarium;
using namespace raftarium::node;

namespace {

struct ReportedWal {
    static constexpr storage::WalOptions kOptions{4096, true};

    ReportedWal() {
        (void)fs.createDirectories("/member");
        wal = std::move(storage::Wal::create(fs, storage::fixture::kDirectory, storage::fixture::kMetadata, kOptions))
                  .value();
        reports.emplace(wal->tailBuffer(), std::nullopt);
    }
    void write(std::string payload) {
        wal->append({{2, ++lastIndex, raft::EntryType::normal, base::Bytes(std::move(payload))}}, {});
        if (!wal->flush(true)) qFatal("cannot write the WAL");
    }
    std::string bytesOf(const telemetry::WalRecord& record) {
        const auto segments = storage::listWalSegments(fs, storage::fixture::kDirectory);
        std::string bytes;
        (void)(*fs.open(segments->at(record.segment).path, base::OpenMode::read))
            ->readInto(record.offset, record.head.size(), bytes);
        return bytes;
    }

    storage::MemoryFileSystem fs;
    std::unique_ptr<storage::Wal> wal;
    std::optional<WalReports> reports;
    raft::Index lastIndex = 0;
};

class SinkWithQueue final : public mvcc::WatchSink {
public:
    bool offer(mvcc::WatchBatch&) override { return true; }
    std::optional<mvcc::WatchQueueState> queueState() const override { return state; }

    mvcc::WatchQueueState state{0, 128, 0, 0};
};

}  // namespace

class TestStorageReports : public QObject {
    Q_OBJECT
private slots:
    void recordsMatchTheFilesAcrossSegmentsAndARestart() {
        ReportedWal f;
        for (std::size_t size = 0; size < 150; ++size) {
            f.write(wire::wrapRequest(wire::RequestField::put, std::string(size, 'v'), 77));
            const auto written = f.reports->takeWritten(telemetry::kMaxWalRecords);
            QVERIFY(written && written->omitted == 0 && written->lastIndex == f.lastIndex);
            QCOMPARE(written->records.front().index, f.lastIndex);
            QCOMPARE(written->records.front().term, 2U);
            QCOMPARE(written->offset, written->records.back().offset + written->records.back().size);
            for (const telemetry::WalRecord& record : written->records) {
                QCOMPARE(record.head.size(), std::min<std::size_t>(record.size, telemetry::kWalHeadBytes));
                QCOMPARE(record.head.view(), f.bytesOf(record));
            }
        }
        const telemetry::WalTail before = f.reports->tail();
        QVERIFY(before.written.records.front().segment < before.written.segment);
        QVERIFY(f.wal->close().ok());
        storage::WalContent content;
        const auto reopened =
            storage::Wal::open(f.fs, storage::fixture::kDirectory, {}, ReportedWal::kOptions, content);
        QVERIFY(reopened.ok());
        const telemetry::WalTail after = WalReports((*reopened)->tailBuffer(), std::nullopt).tail();
        QVERIFY(after.written == before.written && after.snapshot && after.snapshot == before.snapshot);
        QCOMPARE(after.syncedOffset, after.written.offset);
    }

    void authRequestsKeepNoBytes() {
        ReportedWal f;
        const std::string request = wire::wrapRequest(wire::RequestField::userAdd, "hunter2", 5);
        const std::string etcdHeader("\xa2\x06\x02\x08\x05");  // etcd writes the header first
        for (const std::string& payload : {request, etcdHeader + request}) {
            f.write(payload);
            const telemetry::WalRecord record = f.reports->takeWritten(1)->records.at(0);
            QCOMPARE(record.head.size(), telemetry::kWalRedactedHeadBytes);
            QCOMPARE(record.index, f.lastIndex);
        }
    }

    void noCrcIsReportedAfterAPlainPassword_data() {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<bool>("withheld");
        QTest::newRow("plain password") << QByteArray("\n\x04root\x12\x07hunter2") << true;
        QTest::newRow("long name") << "\n\x64" + QByteArray(100, 'n') + "\x12\x07hunter2" << true;
        QTest::newRow("salted hash") << "\n\x04root\x22\x50" + QByteArray(80, 'h') << false;
    }
    void noCrcIsReportedAfterAPlainPassword() {
        QFETCH(QByteArray, request);
        QFETCH(bool, withheld);
        ReportedWal f;
        const auto hasCrc = [](const telemetry::WalRecord& record) {
            return record.head.size() > telemetry::kWalRedactedHeadBytes;
        };
        const std::string put = wire::wrapRequest(wire::RequestField::put, "v", 77);
        f.write(wire::wrapRequest(wire::RequestField::userAdd, request.toStdString(), 5));
        f.write(put);
        QCOMPARE(hasCrc(f.reports->takeWritten(1)->records.at(0)), !withheld);  // the password's record is omitted
        for (std::size_t i = 0; i < 2 * storage::WalTailBuffer::kCapacity; ++i) {
            f.write(put);
            QCOMPARE(hasCrc(f.reports->takeWritten(1)->records.at(0)), !withheld);
        }
        const telemetry::WalTail tail = f.reports->tail();
        QCOMPARE(std::ranges::any_of(tail.written.records, hasCrc), !withheld);
        QCOMPARE(hasCrc(tail.snapshot.value()), !withheld);
    }

    void underLoadWritesAreCoalescedAndPrecedeTheirSync() {
        ReportedWal f;
        TelemetryHub hub;
        hub.setBudget(500);
        const auto cursor = hub.subscribe(0, {});
        TelemetryPublisher publisher(hub, &*f.reports);
        const base::Nanoseconds now = base::kSecond;
        publisher.begin(now);
        for (std::uint64_t i = 0; i < 5000; ++i) publisher.admits(i);
        QVERIFY(publisher.loaded());
        const std::uint64_t recordsBefore = f.wal->tailBuffer()->records();
        for (int i = 0; i < 200; ++i) {
            f.write("");
            publisher.add(telemetry::WalSynced{f.lastIndex, 2, 0, 1, 0, 0, 0}, now);
        }
        publisher.publish(now, true);
        std::vector<TelemetryEvent> events;
        cursor->read(events, 1000);
        const auto& written = std::get<telemetry::WalWritten>(events.at(0).kind);
        QCOMPARE(written.omitted + written.records.size(), f.wal->tailBuffer()->records() - recordsBefore);
        QVERIFY(written.records.size() < 10);
        QCOMPARE(std::get<telemetry::WalSynced>(events.at(1).kind).index, written.lastIndex);
    }

    void aQueueIsBlockedWhileOneWriteSpansTwoPolls() {
        testing::FakeHost host;
        WatchQueueReports reports(host);
        SinkWithQueue sink;
        reports.open(3, sink);
        const auto poll = [&](bool loaded) {
            host.events.clear();
            host.advance(WatchQueueReports::kPollIntervalNs);
            reports.poll(loaded);
            return host.events.size();
        };
        sink.state.pendingWrite = 7;
        QCOMPARE(poll(false), 1U);
        QVERIFY(!std::get<telemetry::WatchQueue>(host.events.at(0)).blocked);
        QCOMPARE(poll(true), 1U);
        QVERIFY(std::get<telemetry::WatchQueue>(host.events.at(0)).blocked);
        sink.state.length = 2;
        QCOMPARE(poll(true), 0U);
        QCOMPARE(poll(false), 1U);
        QCOMPARE(poll(false), 0U);

        for (mvcc::StreamId stream = 10; stream < 50; ++stream) reports.open(stream, sink);
        sink.state.pendingWrite = 0;
        QCOMPARE(poll(false), WatchQueueReports::kMaxEventsPerPoll);
        QCOMPARE(poll(false), 41 - WatchQueueReports::kMaxEventsPerPoll);
    }
};

RAFTARIUM_TEST_CLASS(TestStorageReports)
#include "test_storage_reports.moc"
