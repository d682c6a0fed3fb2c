// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A session that is saved while it goes on gives the same events back; without values, no byte of one is in the file.
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/trace/history_copy.h"
#include "cluster/observe/trace/trace_records.h"
#include "cluster/observe/trace/without_values.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QtTest>

using namespace raftarium;
using namespace raftarium::observe;

class TestHistoryCopy : public QObject {
    Q_OBJECT
private slots:
    void holdsWhatCameUntilItsEnd();
    void oldEventsMayGoMeanwhile();
    void valuesAreLeftOut();

private:
    std::string path() const { return m_directory.filePath("copy.raftrace").toStdString(); }
    // As they were before they were packed.
    QByteArray allRecords() const {
        QByteArray bytes;
        const auto records = TraceRecords::open(path());
        std::string_view record;
        while (records.ok() && (*records)->next(record).value())
            bytes.append(record.data(), static_cast<int>(record.size()));
        return bytes;
    }
    std::unique_ptr<TraceWriter> writer() const {
        auto made = TraceWriter::create(path(), "demo");
        return made.ok() ? std::move(*made) : nullptr;
    }
    QTemporaryDir m_directory;
};

void TestHistoryCopy::holdsWhatCameUntilItsEnd() {
    const std::vector<Event> events = testing::synthesize({});
    const auto middle = events.begin() + static_cast<std::ptrdiff_t>(events.size() / 2);
    History history;
    history.append({events.begin(), middle});
    HistoryCopy copy(history, writer());
    QCOMPARE(copy.share(), 0.0);
    const auto first = copy.step(100);
    QVERIFY(first.ok() && !*first);
    QVERIFY(copy.share() > 0 && copy.share() < 1);
    history.append({middle, events.end()});
    for (int steps = 0;; ++steps) {
        const auto done = copy.step(1000);
        QVERIFY2(done.ok(), done.ok() ? "" : done.error().text.c_str());
        if (*done) break;
        QVERIFY(steps < 1000);
    }
    const auto read = readTrace(path());
    QVERIFY2(read.ok(), read.ok() ? "" : read.error().text.c_str());
    QCOMPARE(read->events.size(), history.size());
    History replayed;
    replayed.append(read->events);
    QVERIFY(replayed.live() == history.live());
}

void TestHistoryCopy::oldEventsMayGoMeanwhile() {
    const std::vector<Event> events = testing::synthesize({});
    const auto middle = events.begin() + static_cast<std::ptrdiff_t>(events.size() / 2);
    History history({.eventsBetweenCheckpoints = 100, .eventsMax = events.size() / 2});
    history.append({events.begin(), middle});
    HistoryCopy copy(history, writer());
    QVERIFY(copy.step(1000).ok());
    history.append({middle, events.end()});
    QVERIFY(history.size() < events.size());
    for (bool done = false; !done;) {
        const auto step = copy.step(5000);
        QVERIFY(step.ok());
        done = *step;
    }
    const auto read = readTrace(path());
    QVERIFY(read.ok());
    QVERIFY2(read->events.back() == events.back(), "it ends with the newest");
}

void TestHistoryCopy::valuesAreLeftOut() {
    const LogEntry entry{5, 1, 0, parseOldSummary("put card = secret-1"), 20, 7};
    FullState full;
    full.name = "n1";
    full.tail = {entry};
    KeyChanged change;
    change.key = base::Bytes::copyOf("card");
    change.value = base::Bytes::copyOf("secret-2");
    change.valueSize = 8;
    ClientRequest request;
    request.requestId = 7;
    request.operation = parseOldSummary("put card = secret-3 lease 12");
    ClientStatus client;
    client.results = {{.kind = OperationKind::put, .key = "card", .value = "secret-7"}};
    client.operation = Operation(client.results.front());
    const std::vector<Event> events{
        {1, 1, 1, Shared<FullState>(full)},
        {2, 1, 2, request},
        {3, 1, 3, LogAppended{{entry}, 1, 5, 1}},
        {4, 1, 4, change},
        {5, 0, 0,
         ActionTaken{"put card secret-4", R"({"action":"put","key":"card","value":"secret-4"})", "app",
                     telemetry::ActionOutcome::done, ""}},
        {6, 0, 0,
         ActionTaken{"raftariumctl cluster attach 7b card secret-5",
                     R"({"action":"putWithLease","key":"card","lease":"7b","value":"secret-5"})", "app",
                     telemetry::ActionOutcome::done, ""}},
        {7, 0, 0, ActionTaken{"put card secret-6, which is very long", "", "app", telemetry::ActionOutcome::done, ""}},
        {8, 0, 0, Shared<ClientStatus>(client)}};
    for (const bool stripped : {false, true}) {
        History history;
        history.append(events);
        HistoryCopy copy(history, stripped ? withoutValues(writer()) : writer());
        const auto done = copy.step(100);
        QVERIFY(done.ok() && *done);
        const QByteArray bytes = allRecords();
        // Each of the three operations is stored twice: as fields and as a summary.
        QCOMPARE(bytes.count("secret-"), stripped ? 0 : 14);
        QVERIFY(bytes.contains("card"));
        const auto read = readTrace(path());
        QVERIFY(read.ok());
        QCOMPARE(read->events.size(), events.size());
        QCOMPARE(std::get<KeyChanged>(read->events[3].kind).valueSize, 8U);
    }
}

RAFTARIUM_TEST_CLASS(TestHistoryCopy)
#include "test_history_copy.moc"
