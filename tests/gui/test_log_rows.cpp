// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The picture of the logs: what it says of a state, and where it puts it.
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/views/host/view_item.h"
#include "gui/views/table/log_table.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <numeric>

using namespace raftarium;
using namespace raftarium::gui;
using namespace raftarium::observe;

namespace {

// Terms of entries 1, 2, ...; committed up to `commit`.
void setLog(ClusterState& state, NodeId id, const char* name, std::uint64_t term,
            const std::vector<std::uint64_t>& terms, std::uint64_t commit) {
    NodeState& node = state.nodes[id];
    node.id = id;
    node.name = name;
    node.known = true;
    node.process = ProcessState::running;
    node.term = term;
    for (const std::uint64_t one : terms) {
        LogEntry entry;
        entry.index = ++node.log.lastIndex;
        entry.term = one;
        entry.operation = telemetry::parseOldSummary("put x " + std::to_string(entry.index));
        node.log.entries.pushBack(entry);
    }
    node.log.durableIndex = node.log.lastIndex;
    node.log.commitIndex = commit;
}

// n2 leads term 3; n5 wrote 4 to 6 alone in term 2; n6 learns.
struct Conflict {
    ClusterState state;
    std::vector<ViewNode> members{{1, "n1"}, {2, "n2"}, {5, "n5"}, {6, "n6"}};
    Conflict() {
        setLog(state, 1, "n1", 3, {1, 2, 2, 3}, 4);
        setLog(state, 2, "n2", 3, {1, 2, 2, 3, 3}, 4);
        setLog(state, 5, "n5", 4, {1, 2, 2, 2, 2, 2}, 3);
        setLog(state, 6, "n6", 3, {1, 2}, 2);
        state.nodes[2].role = Role::leader;
        state.nodes[6].role = Role::learner;
        state.nodes[2].progress = {{1, ProgressState::replicate, 4, 6, 1, false, true},
                                   {5, ProgressState::probe, 0, 4, 0, true, true},
                                   {6, ProgressState::replicate, 2, 6, 1, false, true}};
        state.leader = 2;
        state.term = 3;
        state.commitIndex = 4;
    }
};

}  // namespace

class TestLogRows : public QObject {
    Q_OBJECT
private slots:
    void rowsAndConflicts() {
        const Conflict cluster;
        const LogRows view = logRows(cluster.state, cluster.members);
        QStringList names;
        for (const LogRow& row : view.rows) names << row.name;
        QCOMPARE(names, QStringList({"n1", "n2", "n5", "n6"}));
        QVERIFY(view.rows[3].learner);
        QCOMPARE(view.lastIndex, std::uint64_t{6});
        QCOMPARE(view.rows[0].conflictFrom, std::uint64_t{0});
        QCOMPARE(view.rows[1].conflictFrom, std::uint64_t{0});
        QCOMPARE(view.rows[2].conflictFrom, std::uint64_t{4});  // 6 lies behind the leader's end
        QVERIFY(view.rows[0].hasCommitted && view.rows[1].hasCommitted);
        QVERIFY(!view.rows[2].hasCommitted && !view.rows[3].hasCommitted);
        QCOMPARE(view.rows[0].progress->next, std::uint64_t{6});
        QVERIFY(!view.rows[1].progress);
    }

    void withoutARuleACommittedEntryConflicts() {
        Conflict cluster;
        cluster.state.nodes[5].log.commitIndex = 4;
        cluster.state.nodes[5].lacksRule = true;
        QCOMPARE(logRows(cluster.state, cluster.members).rows[2].conflictFrom, std::uint64_t{4});
    }

    void anEntryLooksAsFarAsItHasCome() {
        ClusterState state;
        setLog(state, 1, "n1", 2, {1, 1, 2, 2, 2}, 1);
        LogView& log = state.nodes[1].log;
        log.durableIndex = 2;
        const auto looks = [&] {
            std::vector<EntryState> out;
            for (std::uint64_t index = 1; index <= 6; ++index) out.push_back(entryLook(log, index).state);
            return out;
        };
        using enum EntryState;
        QCOMPARE(looks(), (std::vector{committed, onDisk, inLog, inLog, inLog, missing}));
        log.commitIndex = 4;  // by the disks of others
        QCOMPARE(looks(), (std::vector{committed, committed, committedElsewhere, committedElsewhere, inLog, missing}));
    }

    void whatTheLeaderHasNotReportedIsNoConflict() {
        Conflict cluster;
        setLog(cluster.state, 7, "n7", 3, {1, 2, 2, 3, 3, 3}, 4);
        QCOMPARE(conflictOf(cluster.state.nodes[7], cluster.state.nodes[2], true), std::uint64_t{0});
    }

    void aFollowerShowsWhatConflictsWithATrimmedLeader() {
        Conflict cluster;
        LogView& leader = cluster.state.nodes[2].log;
        leader.firstIndex = 5;
        leader.entries.keepLast(1);
        QCOMPARE(logRows(cluster.state, cluster.members).rows[2].conflictFrom, std::uint64_t{4});
    }

    // While nobody leads, what is committed elsewhere still shows which entries cannot stay.
    void conflictsWithoutALeader() {
        Conflict cluster;
        cluster.state.leader = 0;
        const LogRows view = logRows(cluster.state, cluster.members);
        QVERIFY(!view.leader);
        for (const LogRow& row : view.rows) QCOMPARE(row.conflictFrom, std::uint64_t{row.name == "n5" ? 4U : 0U});
        QVERIFY(view.isWanted(4) && !view.isWanted(5));
    }

    void followsUntilScrolled() {
        testing::SyntheticOptions options;
        options.putsPerSecond = 20;
        Session session([] { return observe::TimeNs(0); });
        session.startReplay("made up", testing::synthesize(options));
        session.player()->pause();
        session.player()->seek(options.startNs + options.durationNs);
        ViewItem item;
        item.setSize({1134, 704});
        item.setView("logs");
        item.setSession(&session);
        item.ensurePolished();
        const ViewScroll scroll = item.output().scroll;
        QVERIFY(item.following() && scroll.max > 80 && scroll.position == scroll.max);
        const auto shows = [&item](std::uint64_t index) {
            return std::ranges::any_of(item.output().hitAreas, [index](const HitArea& area) {
                const auto* entry = std::get_if<EntryRef>(&area.subject);
                return entry != nullptr && entry->index == index;
            });
        };
        item.scrollBy(-30);
        QVERIFY(!item.following());
        item.ensurePolished();
        QVERIFY(shows(static_cast<std::uint64_t>(scroll.max) - 30) && shows(session.view().commitIndex));
        item.scrollBy(30);
        QVERIFY(item.following());

        // A click selects the entry for the whole window, and the member.
        const HitArea cell = item.output().hitAreas.at(session.view().nodes.size());
        item.click(cell.rect.center().x(), cell.rect.center().y());
        QVERIFY(session.selection()->subject() == cell.subject && session.roster()->selectedId() == cell.node);
        item.ensurePolished();
        item.selectNeighbor(-1);
        QCOMPARE(std::get<EntryRef>(session.selection()->subject()).index, std::get<EntryRef>(cell.subject).index - 1);
        item.ensurePolished();
        QVERIFY(shows(std::get<EntryRef>(cell.subject).index - 1));  // it was folded
    }
};

RAFTARIUM_TEST_CLASS(TestLogRows)
#include "test_log_rows.moc"
