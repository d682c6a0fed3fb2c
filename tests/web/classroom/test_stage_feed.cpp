// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests compare what students can rebuild from the feed with the original events.
#include "cluster/observe/history.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/web/classroom/stage_feed.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"
#include "tests/web/classroom/gunzip.h"

#include <QTemporaryFile>
#include <QTest>

namespace raftarium::classroom {

class TestStageFeed : public QObject {
    Q_OBJECT

    static void receive(const std::vector<SharedBytes>& chunks, observe::History& history) {
        for (const SharedBytes& chunk : chunks) {
            QTemporaryFile file;
            QVERIFY(file.open() && file.write(QByteArray::fromStdString(test::chunkBytes(chunk->c_str()))) > 0 &&
                    file.flush());
            history.append(observe::readTrace(file.fileName().toStdString()).value().events);
        }
    }
    static QList<quint64> stateOf(const observe::History& history) {
        QList<quint64> values{history.live().leader};
        for (const auto& [id, node] : history.live().nodes)
            values << id << node.term << node.log.commitIndex << node.log.appliedIndex;
        return values;
    }
    static std::size_t keyChanges(const observe::History& history) {
        std::size_t count = 0;
        for (std::size_t i = 0; i < history.size(); ++i)
            count += std::holds_alternative<observe::KeyChanged>(history.at(i).kind) ? 1U : 0U;
        return count;
    }

private slots:
    void aLateStudentGetsEveryChangeButFewerHeartbeats() {
        const std::vector<observe::Event> events = testing::synthesize({});
        StageFeed feed;
        observe::History teacher, early, late;
        teacher.append(events);
        std::uint64_t next = 0;
        for (std::size_t i = 0; i < events.size(); ++i) {
            feed.append({events[i]});
            if ((events.size() - 1 - i) % (events.size() / 200) != 0) continue;
            feed.flush();
            receive(feed.chunksFrom(std::exchange(next, feed.nextChunk())), early);
        }
        QVERIFY(!feed.continues(1) && !feed.continues(UINT64_MAX));
        receive(feed.chunksFrom(0), late);
        QCOMPARE(early.size(), teacher.size());
        QVERIFY(late.size() < teacher.size() && keyChanges(teacher) > 0);
        QCOMPARE(keyChanges(late), keyChanges(teacher));
        QCOMPARE(stateOf(late), stateOf(teacher));

        feed.restart({});
        QVERIFY(feed.empty() && !feed.continues(next) && feed.chunksFrom(0).empty());
    }

    void aFloodOfEventsBecomesACheckpoint() {
        testing::SyntheticOptions busy;
        busy.putsPerSecond = 200;
        const std::vector<observe::Event> events = testing::synthesize(busy);
        QVERIFY(events.size() > StageFeed::kMaxChunkEvents);
        StageFeed feed;
        feed.append(events);
        feed.flush();
        observe::History teacher, student;
        teacher.append(events);
        receive(feed.chunksFrom(0), student);
        QVERIFY(student.size() < StageFeed::kMaxChunkEvents / 2);
        QCOMPARE(feed.beginNs(), teacher.endNs());
        QCOMPARE(stateOf(student), stateOf(teacher));
    }

    void aCheckpointListsTheMessagesThatAreStillHeld() {
        constexpr observe::TimeNs kStartNs = 1'000'000'000;
        const auto messageOf = [](observe::NodeId from, std::uint64_t counter, std::uint8_t type) {
            observe::Message message;
            message.key = {from, 1, counter};
            message.type = type;
            message.kind = observe::messageKindOf(type, false);
            message.from = from;
            message.to = 3;
            return message;
        };
        constexpr std::uint8_t kMsgApp = 3, kMsgHeartbeat = 8;
        const observe::Message waiting = messageOf(1, 1, kMsgApp), delivered = messageOf(1, 2, kMsgApp);
        std::vector<observe::Event> events;
        const auto add = [&](observe::NodeId node, observe::EventKind kind) {
            events.push_back({kStartNs + static_cast<observe::TimeNs>(events.size()), node, 0, std::move(kind)});
        };
        observe::FullState started;
        started.incarnation = 1;
        add(1, observe::Shared<observe::FullState>(std::move(started)));
        for (const auto& held : {waiting, delivered, messageOf(1, 3, kMsgHeartbeat), messageOf(2, 1, kMsgApp)})
            add(held.from, observe::MessageDelayed{held, 0, false});
        add(3, observe::MessageReceived{delivered});
        add(2, observe::ProcessChanged{observe::ProcessState::stopped, "n2", 0, 0, {}});
        while (events.size() <= StageFeed::kMaxChunkEvents) add(1, observe::Compacted{});
        StageFeed feed;
        feed.append(std::move(events));
        feed.flush();

        observe::History student;
        receive(feed.chunksFrom(0), student);
        const std::vector<observe::Flight> flights = student.flights(kStartNs, feed.beginNs());
        QCOMPARE(flights.size(), 1U);
        QVERIFY(flights[0].held && flights[0].message.key == waiting.key);
    }
};

RAFTARIUM_TEST_CLASS(TestStageFeed)

}  // namespace raftarium::classroom

#include "test_stage_feed.moc"
