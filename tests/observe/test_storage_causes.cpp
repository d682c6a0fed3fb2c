// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check "Why?" and the cross-links for revisions, WAL records, watch events and other storage events.
#include "cluster/observe/causes/causal_graph.h"
#include "cluster/observe/causes/put_trail.h"
#include "cluster/observe/causes/why.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/observe/synthetic_storage.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <memory>

using namespace raftarium;
using namespace raftarium::observe;

class TestStorageCauses : public QObject {
    Q_OBJECT

    static constexpr TimeNs kStepNs = 1'000'000;
    static constexpr std::int64_t kRevision = 5;  // the model reads every fifth revision

    template <typename Kind, typename Fits>
    const Event& first(Fits fits) const {
        for (const Event& event : m_events)
            if (const auto* kind = std::get_if<Kind>(&event.kind); kind && fits(*kind)) return event;
        qFatal("the model has no such event");
    }
    EventRef append(EventKind kind) {
        const Event event{m_history->endNs() + kStepNs, m_node, ++m_sequence, std::move(kind)};
        m_history->append({event});
        return refOf(event);
    }
    // The answer and the steps, one per line.
    QString why(const Subject& subject, TimeNs later = 0) const {
        const Why found = whySubject(*m_history, subject, m_history->endNs() + later);
        std::string text = found.answer.english();
        for (const WhyStep& step : found.steps) text += "\n" + step.line.plain();
        return QString::fromStdString(text);
    }
    static bool hasInOrder(const QString& text, std::initializer_list<QString> parts) {
        qsizetype at = 0;
        for (const QString& part : parts)
            if (at >= 0) at = text.indexOf(part, at);
        if (at < 0) qWarning("%s", qPrintable(text));
        return at >= 0;
    }
    WatcherMoved moveOf(WatcherGroup to, WatcherCause cause) const {
        return {{7, 9, to, "x", "", 900, 1, {}}, WatcherGroup::synced, cause};
    }

    std::vector<Event> m_events;
    std::unique_ptr<History> m_history;
    NodeId m_node = 0;
    std::uint64_t m_sequence = 1'000'000, m_index = 0;

private slots:
    void init() {
        testing::SyntheticOptions model;
        model.nodes = 3;
        model.durationNs = 5'000'000'000;
        m_events = testing::withStorageEvents(testing::synthesize(model), {});
        m_history = std::make_unique<History>();
        m_history->append(m_events);
        const Event& changed = first<KeyChanged>([](const KeyChanged& change) { return change.main == kRevision; });
        m_node = changed.node;
        m_index = std::get<KeyChanged>(changed.kind).index;
    }

    void aRevisionFollowsFromItsCommit() {
        const TimeNs minuteLater = 60'000'000'000;
        for (const TimeNs later : {TimeNs{0}, minuteLater}) {
            QVERIFY(hasInOrder(why(RevisionRef{kRevision, 0}, later),
                               {QString("applies entry %1, which writes").arg(m_index), "at revision 5\n",
                                "is on the disks of", QString("appends entry %1 ").arg(m_index)}));
            QVERIFY(hasInOrder(why(EntryRef{m_index, 1}, later), {"is on the disks of"}));
        }
        QCOMPARE(whySubject(*m_history, RevisionRef{kRevision, 0}, m_history->endNs()).subject,
                 Subject(RevisionRef{kRevision, 0}));
        QVERIFY(hasInOrder(why(RevisionRef{9999, 0}), {"revision 9999 was not recorded"}));
    }

    void aCommitLongAfterTheElectionHasAQuorum() {
        testing::SyntheticOptions model;
        model.nodes = 3;
        model.durationNs = CausalGraph::kBackNs + 10'000'000'000;
        model.killLeaderNs = model.restartNs = model.partitionNs = model.healNs = 0;
        History history;
        history.append(testing::synthesize(model));
        const ClusterState& state = history.live();
        const Why found = whySubject(history, EntryRef{state.commitIndex, state.term}, history.endNs());
        QStringList facts;
        for (const WhyStep& step : found.steps) facts << QString::fromStdString(step.fact.english());
        QVERIFY2(facts.contains("2 of 3 (need 2)"), qPrintable(facts.join('|')));
    }

    void anEntryAndItsRecordsAreLinked() {
        const auto trail = putTrail(*m_history, RevisionRef{kRevision, 0}, m_history->endNs());
        QVERIFY(trail);
        QCOMPARE(trail->exactRecords.size(), std::size_t{3});
        for (const WalRecordRef& record : trail->exactRecords) {
            QCOMPARE(record.offset, (m_index - 1) * 512);
            const auto same = putTrail(*m_history, record, m_history->endNs() + 60'000'000'000);
            QVERIFY(same);
            QCOMPARE(same->index, m_index);
            QVERIFY(hasInOrder(why(record), {QString("writes entry %1 of term").arg(m_index), "appends entry"}));
        }
    }

    void catchingUpIsNotTakenForTheWrite() {
        const NodeId learner = 99;
        const TimeNs later = m_history->endNs() + 600'000'000'000;
        m_history->append({Event{later, learner, 1, LogAppended{{}, 1, m_index, 1}}});
        append(WalSynced{m_history->live().commitIndex, 1, 24, 1, 1000, 0, 1 << 20});
        QVERIFY(!putTrail(*m_history, EntryRef{m_index, 1}, m_history->endNs()));
    }

    void aHardStateIsNoEntry() {
        const std::uint64_t offset = 1 << 20;
        const EventRef written =
            append(WalWritten{{{WalRecordType::hardState, 0, offset, 24, m_index, 1, 0, {}}}, 0, 0, 0, offset + 24});
        append(WalSynced{m_index, 1, 24, 1, 1000, 0, offset + 24});
        const WalRecordRef record{m_node, 0, offset};
        QVERIFY(!putTrail(*m_history, record, m_history->endNs()));
        for (const Subject& subject : {Subject(record), Subject(written)})
            QVERIFY(hasInOrder(why(subject), {"writes a HardState record", "is on the disks of"}));
    }

    void aWatchEventFollowsFromItsOwnRevision() {
        append(WatchDelivered{7, 9, kRevision - 1, kRevision + 2, 4, 0});
        QVERIFY(hasInOrder(why(WatchEventRef{m_node, 7, 9, {kRevision, 0}}),
                           {"sends revision 5 to watcher 9", "at revision 5\n", "is on the disks of"}));
    }

    void aVictimWaitsForItsClient() {
        append(WatchQueue{7, 1, 128, true, 2});
        const EventRef full = append(WatchQueue{7, 128, 128, true, 2});
        const EventRef moved = append(moveOf(WatcherGroup::victim, WatcherCause::queueFull));
        QVERIFY(hasInOrder(why(full), {"(queue: 128 of 128)", "(queue: 1 of 128)"}));
        QVERIFY(hasInOrder(why(moved), {"is a victim", "the client is not reading"}));
        QVERIFY(hasInOrder(why(WatchEventRef{m_node, 7, 9, {900, 0}}),
                           {"has not sent revision 900", "is a victim", "the client is not reading"}));
    }

    void readsAndSavesNameTheirWrite() {
        QVERIFY(hasInOrder(why(refOf(first<KeyRead>([](const KeyRead&) { return true; }))),
                           {"returns backend row 5.0", QString("applies entry %1,").arg(m_index)}));
        QVERIFY(hasInOrder(why(append(BackendSaved{m_index, kRevision, 1, 1, 1})),
                           {QString("consistent index %1,").arg(m_index), "is on the disks of"}));
    }

    void compactionIsTheCause() {
        append(Compacted{4, false, 0});
        const EventRef finished = append(Compacted{4, true, 2});
        const EventRef read = append(KeyRead{base::Bytes("x"), {}, 2, 9, true, ReadOutcome::compacted, 0, 0, {}, 0, 0});
        const EventRef canceled = append(moveOf(WatcherGroup::none, WatcherCause::revisionCompacted));
        const QString cause = "compacts its store at revision 4";
        QVERIFY(hasInOrder(why(finished), {"finishes the compaction", cause}));
        QVERIFY(hasInOrder(why(read), {"revision 2 has been compacted", cause}));
        QVERIFY(hasInOrder(why(canceled), {"is canceled", cause}));
    }
};

RAFTARIUM_TEST_CLASS(TestStorageCauses)
#include "test_storage_causes.moc"
