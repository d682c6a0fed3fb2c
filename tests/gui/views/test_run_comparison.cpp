// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check what the comparison of two runs finds, and how it is drawn.
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/views/compare/draw_comparison.h"
#include "gui/views/compare/run_comparison.h"
#include "tests/gui/layout/text_boxes.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace run_comparison_test {

using namespace raftarium;
using gui::RunMatch;
using observe::ClientPhase;

// All nodes begin with the same committed writes of term 2.
struct ModelRun {
    observe::History history;
    observe::ClusterState state;

    explicit ModelRun(int nodes = 3, int entries = 5) {
        for (int number = 1; number <= nodes; ++number) {
            observe::NodeState& node = state.nodes[static_cast<observe::NodeId>(number)];
            node.id = static_cast<observe::NodeId>(number);
            node.name = "n" + std::to_string(number);
            node.process = observe::ProcessState::running;
            node.known = true;
        }
        for (int entry = 0; entry < entries; ++entry) append(2, "put x = 0");
    }
    // Appends a committed entry at one node, or at all if `only` is 0.
    void append(std::uint64_t term, const std::string& summary, observe::NodeId only = 0) {
        for (auto& [id, node] : state.nodes) {
            if (only != 0 && id != only) continue;
            observe::LogView& log = node.log;
            log.commitIndex = log.durableIndex = ++log.lastIndex;
            log.entries.pushBack({log.lastIndex, term, 0, telemetry::parseOldSummary(summary)});
        }
    }
    void compact(observe::NodeId id, std::uint64_t upTo) {
        observe::LogView& log = state.nodes[id].log;
        log.entries.keepLast(log.lastIndex - upTo);
        log.firstIndex = upTo + 1;
    }
    void write(const std::string& name, ClientPhase phase, std::int64_t revision = 0) {
        observe::ClientStatus& client = state.clients.emplace_back();
        client.name = name;
        client.node = 1;
        client.verb = observe::ClientVerb::write;
        client.operation = telemetry::parseOldSummary("put x = 1");
        client.phase = phase;
        client.revision = revision;
    }
    gui::ViewInput input(QSizeF size = {}) {
        gui::ViewInput view;
        view.history = &history;
        view.state = &state;
        view.playing = false;
        for (const auto& [id, node] : state.nodes) view.nodes.push_back({id, QString::fromStdString(node.name)});
        view.size = size;
        view.palette = &gui::Palette::projector();
        view.textPixels = 18;
        return view;
    }
    gui::RunState runState() {
        const gui::ViewInput view = input();
        return {&state, view.nodes, gui::shownClients(view, nullptr)};
    }
};

gui::RunComparison compareModels(ModelRun& current, ModelRun& branch, std::uint64_t sharedIndex = 0) {
    return gui::compareRuns(current.runState(), branch.runState(), sharedIndex);
}

QString rangesText(const std::vector<gui::IndexRange>& ranges) {
    QStringList texts;
    for (const gui::IndexRange& range : ranges) texts.append(QString("%1-%2").arg(range.first).arg(range.last));
    return texts.join(' ');
}

// The room for the comparison in a window of 1280×720.
constexpr QSizeF kSmallestProjector{1216, 410};

struct Picture {
    gui::ShapeList shapes;
    gui::ViewOutput output;

    Picture(ModelRun& current, ModelRun& branch, QSizeF size, std::optional<std::uint64_t> firstIndex = {}) {
        gui::ComparisonInput input;
        input.runs[0] = {current.input(size), "Current run: n2 timed out first", "now"};
        input.runs[1] = {branch.input(size), "Branch 1: " + QString("a long title ").repeated(20), "at its end"};
        input.firstIndex = firstIndex;
        output = gui::drawComparison(shapes, input);
    }
    std::vector<QRectF> boxesOf(const QString& text) const {
        std::vector<QRectF> boxes;
        for (const gui::LetteredText& drawn : shapes.texts())
            if (drawn.text == text) boxes.push_back(drawn.box);
        return boxes;
    }
    int count(const QString& text) const { return static_cast<int>(boxesOf(text).size()); }
};

class TestRunComparison : public QObject {
    Q_OBJECT

private slots:
    void entriesDifferByContentTermOrLength() {
        ModelRun current, branch;
        QCOMPARE(gui::comparisonSummary(compareModels(current, branch)), "The logs are the same.");
        current.append(2, "put x = 1", 1);
        branch.append(2, "put x = 2", 1);
        current.append(2, "put x = 1", 2);
        branch.append(3, "put x = 1", 2);
        branch.append(3, "put x = 3", 2);
        const gui::RunComparison result = compareModels(current, branch, 5);
        QCOMPARE(rangesText(result.nodes[0].different), "6-6");
        QCOMPARE(rangesText(result.nodes[1].different), "6-7");
        QVERIFY(result.nodes[2].match() == RunMatch::same);
        QCOMPARE(gui::comparisonSummary(result), "The logs first differ at index 6.");
    }

    void compactedEntriesAreUnknownAfterTheFork() {
        ModelRun current(3, 10), branch(3, 10);
        current.compact(1, 4);
        current.compact(2, 8);
        branch.compact(3, 10);  // as after a snapshot
        const gui::RunComparison result = compareModels(current, branch, 5);
        QVERIFY(result.nodes[0].match() == RunMatch::same);
        QCOMPARE(rangesText(result.nodes[1].unknown), "6-8");
        QCOMPARE(rangesText(result.nodes[2].unknown), "6-10");
        QVERIFY(gui::comparisonSummary(result).contains("unknown"));
        const Picture picture(current, branch, kSmallestProjector);
        QVERIFY(std::ranges::any_of(picture.shapes.texts(),
                                    [](const auto& one) { return one.text.startsWith("snapshot up to"); }) &&
                picture.count("?") == 3);  // without a fork, n1 is unknown too

        // An uncommitted entry may be one that the cluster has replaced.
        branch.state.nodes[1].log.commitIndex = 2;
        QCOMPARE(rangesText(compareModels(current, branch, 5).nodes[0].unknown), "3-4");
    }

    void aStoppedNodeKeepsItsLogButASilentOneIsUnknown() {
        ModelRun current, branch;
        branch.state.nodes[1].process = observe::ProcessState::stopped;
        branch.state.nodes[1].known = branch.state.nodes[2].known = false;
        current.state.nodes[3].evidence = branch.state.nodes[3].evidence = telemetry::Evidence::none();
        const gui::RunComparison result = compareModels(current, branch);
        QVERIFY(result.nodes[0].log == RunMatch::same && result.nodes[0].match() == RunMatch::different);
        QVERIFY(result.nodes[1].match() == RunMatch::unknown);
        QVERIFY(result.nodes[2].match() == RunMatch::unknown);
    }

    void nodesAreMatchedByName() {
        ModelRun current(4), branch(5);
        current.state.nodes[4].name = "n5";
        const gui::RunComparison result = compareModels(current, branch);
        QVERIFY(result.nodes.size() == 5 && result.nodes[3].statuses[0] == gui::MemberStatus::absent);
        QVERIFY(result.nodes[3].match() == RunMatch::different && result.nodes[4].match() == RunMatch::same);
        QCOMPARE(gui::comparisonSummary(result), "Only one run has n4. The other logs are the same.");
    }

    void anUnknownOutcomeIsNotTheSame() {
        ModelRun current, branch;
        for (ModelRun* run : {&current, &branch}) {
            run->write("Alice", ClientPhase::answered, 2);
            run->write("Bob", ClientPhase::timedOut);
            run->write("Carol", ClientPhase::waiting);
            run->write("Dave", ClientPhase::answered, run == &current ? 3 : 4);
            run->write("Erin", ClientPhase::timedOut);
        }
        current.state.clients.back().findings.fate = observe::EntryFate::committed;
        branch.write("Frank", ClientPhase::answered, 5);
        const gui::RunComparison result = compareModels(current, branch);
        QVERIFY(result.clients[0].match == RunMatch::same);
        QVERIFY(result.clients[1].match == RunMatch::unknown && result.clients[2].match == RunMatch::unknown);
        QVERIFY(gui::comparisonSummary(result).endsWith(
            "The requests differ for Frank. The outcome differs for Dave, Erin."));
    }

    void differentRequestsAreNotDifferentOutcomes() {
        ModelRun current, branch;
        current.write("Alice", ClientPhase::answered, 2);
        branch.write("Alice", ClientPhase::answered, 3);
        branch.state.clients.back().operation = telemetry::parseOldSummary("put x = 4");
        QCOMPARE(gui::comparisonSummary(compareModels(current, branch)),
                 "The logs are the same. The requests differ for Alice.");
    }

    void aLaggingNodeDoesNotHideALaterDifference() {
        ModelRun current(3, 15), branch(3, 15);
        branch.state.nodes[3].log = observe::LogView();
        QCOMPARE(gui::comparisonSummary(compareModels(current, branch, 13)), "The logs first differ at index 1.");
        current.append(3, "put x = 1");
        QCOMPARE(gui::comparisonSummary(compareModels(current, branch, 13)), "The logs first differ at index 16.");
        QCOMPARE(gui::comparisonSummary(compareModels(branch, current, 13)), "The logs first differ at index 16.");
        branch.append(2, "put x = 2", 1);
        QCOMPARE(gui::comparisonSummary(compareModels(current, branch, 13)), "The logs first differ at index 16.");
    }

    void longLogsOpenAtTheFirstDifference() {
        ModelRun current(3, 200), branch(3, 200);
        current.append(3, "put x = 1");
        branch.append(3, "put y = 22222");
        for (int entry = 0; entry < 100; ++entry) current.append(3, "put z = 3");
        const Picture picture(current, branch, kSmallestProjector);
        QCOMPARE(picture.count("x = 1"), 3);
        QCOMPARE(picture.count("y = 22222"), 3);
        QCOMPARE(picture.count("≠"), 3);
        const std::vector<QRectF> same = picture.boxesOf("200"), different = picture.boxesOf("201");
        QVERIFY(same.size() == 2 && different.size() == 2);
        QCOMPARE(different[0].size(), different[1].size());
        QCOMPARE(different[0].left() - same[0].left(), different[1].left() - same[1].left());
        QCOMPARE(Picture(current, branch, kSmallestProjector, 9999).count("301"), 2);
    }

    void everyRowIsReadable_data() {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<QSizeF>("size");
        for (const int nodes : {3, 5, 7, 9})
            for (const QSizeF size : {kSmallestProjector, QSizeF(1302, 458), QSizeF(1856, 740)})
                QTest::addRow("%d-%d", nodes, qRound(size.width())) << nodes << size;
    }
    void everyRowIsReadable() {
        QFETCH(int, nodes);
        QFETCH(QSizeF, size);
        ModelRun current(nodes), branch(nodes - 1);
        current.state.nodes[static_cast<observe::NodeId>(nodes)].role = observe::Role::learner;
        current.state.nodes[2].role = observe::Role::leader;
        branch.state.nodes[1].process = observe::ProcessState::stopped;
        current.append(3, "put x = 1");
        for (const char* name : {"Alice", "Bob", "Carol", "Dave"}) {
            current.write(name, ClientPhase::answered, 2);
            branch.write(name, ClientPhase::timedOut);
        }
        const Picture picture(current, branch, size);
        for (const char* text : {"Learner", "Leader", "Down", "not a member in this run", "now"})
            QVERIFY2(picture.count(text) == 1, text);
        QCOMPARE(picture.count("≠"), nodes + 4);
        const std::vector<QRectF> names = picture.boxesOf(QString("n%1").arg(nodes));
        QVERIFY(names.size() == 2 && names[0].top() == names[1].top());

        std::vector<test::TextBox> boxes;
        for (const gui::LetteredText& text : picture.shapes.texts())
            if (const auto box = test::textBoxOf(text, 18)) boxes.push_back(*box);
        QCOMPARE(test::textFaults(boxes), QStringList());
        for (const test::TextBox& box : boxes) QVERIFY2(QRectF({0, 0}, size).contains(box.ink), qPrintable(box.text));
    }
};

}  // namespace run_comparison_test

using run_comparison_test::TestRunComparison;
RAFTARIUM_TEST_CLASS(TestRunComparison)
#include "test_run_comparison.moc"
