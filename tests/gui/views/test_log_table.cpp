// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests draw generated clusters, and check the log table and the waiting messages as a user sees them.
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/session/models/text/language.h"
#include "gui/views/logs/logs_view.h"
#include "gui/views/ring/ring_view.h"
#include "tests/gui/views/synthetic_scene.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <random>

namespace log_table_test {

using namespace raftarium;
using namespace raftarium::test;
using Index = std::uint64_t;
using Terms = std::vector<Index>;

struct Cluster {
    std::vector<Terms> logs;
    Index base = 0;  // this many entries come before `logs`
    Index commit = 0;
    std::map<observe::NodeId, Index> snapshots{};
    std::vector<observe::Message> waiting{};

    void record(observe::History& history) const {
        for (observe::NodeId id = 1; id <= logs.size(); ++id) {
            observe::FullState state;
            state.name = "n" + std::to_string(id);
            state.firstIndex = 1 + (snapshots.contains(id) ? snapshots.at(id) : 0);
            state.lastIndex = base;
            for (const Index term : logs[id - 1])
                if (++state.lastIndex >= state.firstIndex)
                    state.tail.push_back(
                        {state.lastIndex, term, 0,
                         telemetry::parseOldSummary("put x = " + std::to_string(state.lastIndex - base))});
            state.term = 12;
            state.durableIndex = state.lastIndex;
            state.commitIndex = std::min(commit, state.lastIndex);
            for (observe::NodeId voter = 1; voter <= logs.size(); ++voter) state.configuration.voters.push_back(voter);
            std::ranges::copy_if(waiting, std::back_inserter(state.held),
                                 [id](const auto& one) { return one.from == id; });
            history.append({{1'000'000'000, id, 1, observe::Shared<observe::FullState>(std::move(state))}});
        }
    }

    // Returns the lowest index at which two visible entries differ, or 0.
    Index divergence() const {
        for (Index i = 0; i < 1000; ++i) {
            std::set<Index> terms;
            for (const Terms& log : logs)
                if (i < log.size()) terms.insert(log[i]);
            if (terms.size() > 1) return base + i + 1;
        }
        return 0;
    }
};

// Each log is a prefix of an earlier one, and may continue in a term of its own.
Cluster generated(unsigned seed) {
    std::mt19937 random(seed);
    const auto below = [&random](Index limit) { return Index{random()} % limit; };
    const Index nodes = 1 + seed % 9, span = below(2) == 0 ? 5 : 40, committed = 1 + below(span);
    Cluster cluster{.logs = {Terms(committed, 1)}, .base = below(4) == 0 ? 100'000U : 0U};
    cluster.commit = cluster.base + committed;
    cluster.logs[0].resize(committed + below(span), 2);
    while (cluster.logs.size() < nodes) {
        Terms log = cluster.logs[below(cluster.logs.size())];
        if (below(3) != 0) log.resize(1 + below(log.size()));
        if (log.size() >= committed && below(2) == 0) log.resize(log.size() + below(span), 2 + cluster.logs.size());
        cluster.logs.push_back(log);
    }
    const Index sparseness = 1 + below(8);
    for (observe::NodeId from = 1; from <= nodes; ++from) {
        if (below(6) == 0)
            cluster.snapshots[from] =
                cluster.base + 1 + below(std::min<Index>(committed, cluster.logs[from - 1].size()));
        for (observe::NodeId to = 1; to <= nodes; ++to)
            for (Index count = from != to && below(sparseness * sparseness) == 0 ? 1 + below(4) : 0; count > 0;
                 --count) {
                observe::Message& message = cluster.waiting.emplace_back();
                message.key = {from, 1, cluster.waiting.size()};
                message.from = from;
                message.to = to;
                message.term = 12;
                message.kind =
                    below(2) == 0 ? observe::MessageKind::append : static_cast<observe::MessageKind>(below(9));
                message.firstEntry = cluster.base + 1;
                message.lastEntryTerm = 1;
                if (message.kind == observe::MessageKind::append) message.entryCount = static_cast<unsigned>(below(3));
            }
    }
    return cluster;
}

gui::ViewInput inputOf(observe::History& history, QSizeF size) {
    gui::ViewInput input = viewInputAtEnd(history, size);
    input.corner = input.corner.boundedTo({110, 56});
    input.textPixels = gui::minTextPixels(input);
    input.options.freePlay = input.options.values = true;
    return input;
}

// Returns what is written in the part of a node's row whose tooltip starts like this.
QStringList textsOf(const DrawnView& drawn, observe::NodeId node, const QString& tooltip) {
    QStringList texts;
    for (const gui::HitArea& area : drawn.output().hitAreas)
        for (const gui::LetteredText& text : drawn.shapes().texts())
            if (area.node == node && area.rect.contains(text.box.center()) && area.tooltip.startsWith(tooltip))
                texts << text.text;
    return texts;
}

QStringList hiddenFacts(const Cluster& cluster, const DrawnView& drawn, Index named, bool isNarrow) {
    QStringList faults;
    for (observe::NodeId id = 1; id <= cluster.logs.size(); ++id) {
        const Terms& log = cluster.logs[id - 1];
        const Index snapshot = cluster.snapshots.contains(id) ? cluster.snapshots.at(id) : 0,
                    end = cluster.base + log.size();
        const QString block = textsOf(drawn, id, "The entries up to").join("").remove(", term 1");
        if (snapshot != 0 && block != QString("snapshot up to %1").arg(snapshot) &&
            !(isNarrow && block == QString("≤ %1").arg(snapshot)))
            faults << QString("n%1's snapshot says '%2'").arg(id).arg(block);
        for (const Index index : {end, cluster.commit, cluster.divergence(), named}) {
            if (index <= snapshot || index > end) continue;
            const QStringList cell = textsOf(drawn, id, QString("index %1,").arg(index));
            const QString term = QString::number(log[index - cluster.base - 1]);
            if ((!cell.contains(term) && !cell.contains("term " + term)) ||
                (index == named && !cell.contains(QString("x = %1").arg(index - cluster.base))))
                faults << QString("n%1's entry %2 says '%3'").arg(id).arg(index).arg(cell.join('|'));
        }
    }
    return faults;
}

unsigned seeds(unsigned quick) { return qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 20 * quick : quick; }

class TestLogTable : public QObject {
    Q_OBJECT

private slots:
    void whatMattersIsVisible() {
        QStringList faults;
        for (unsigned seed = 0; seed < seeds(54); ++seed) {
            const Cluster cluster = generated(seed);
            observe::History history;
            cluster.record(history);
            for (const auto& [stage, size] : kNamedStages)
                for (const bool isRing : {true, false}) {
                    gui::ViewInput input = inputOf(history, size);
                    input.captionEntry = cluster.base + 1 + seed % cluster.logs.front().size();
                    input.options.showsChances = seed % 2 == 0;
                    const DrawnView drawn(*(isRing ? gui::makeRingView() : gui::makeLogsView()), input);
                    const QString name = QString("table-%1-%2-%3").arg(seed).arg(stage, isRing ? "ring" : "logs");
                    drawn.saveIfRequested(name);
                    // Many different logs fit on a narrow stage only with smaller text.
                    const bool isNarrow = size.width() < 1000, mayShrink = isNarrow && cluster.logs.size() > 4;
                    for (const QString& fault :
                         drawn.layoutFaults() + hiddenFacts(cluster, drawn, input.captionEntry, isNarrow))
                        if (!mayShrink || !fault.contains(" px")) faults << name + ": " + fault;
                }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(QString("%1 faults\n").arg(faults.size()) + faults.join('\n')));
    }

    void everyWaitingMessageCanBePicked() {
        for (unsigned seed = 0; seed < seeds(18); ++seed) {
            const Cluster cluster = generated(seed);
            observe::History history;
            cluster.record(history);
            gui::ViewInput input = inputOf(history, kNamedStages[seed % 4].second);
            const auto view = gui::makeRingView();
            gui::ViewOutput output = DrawnView(*view, input).output();
            const auto clickLinkOf = [&](const observe::Message& message) {
                const QString link = QString(" n%1 → n%2").arg(message.from).arg(message.to);
                const auto stack = std::ranges::find_if(output.hitAreas,
                                                        [&](const auto& area) { return area.tooltip.contains(link); });
                if (stack != output.hitAreas.end())
                    input.selection = {output.hitAt(stack->rect.center().toPoint())->subject};
                output = DrawnView(*view, input).output();
            };
            for (const observe::Message& message : cluster.waiting) {
                for (int click = 0; click < 4 && !input.isSelected(message.key); ++click) clickLinkOf(message);
                QVERIFY2(input.isSelected(message.key),
                         qPrintable(QString("seed %1, message %2").arg(seed).arg(message.key.counter)));
            }
        }
    }

    void figure7HasItsReasons() {
        const Cluster figure{.logs = {{1, 1, 1, 4, 4, 5, 5, 6, 6, 6},
                                      {1, 1, 1, 4, 4, 5, 5, 6, 6},
                                      {1, 1, 1, 4},
                                      {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6},
                                      {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7},
                                      {1, 1, 1, 4, 4, 4, 4},
                                      {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}},
                             .commit = 3};
        observe::History history;
        figure.record(history);
        gui::ViewInput input = inputOf(history, kLaptopStage);
        input.options.showsChances = true;
        gui::Language language;
        for (const auto make : {gui::makeRingView, gui::makeLogsView})
            for (const char* code : {"zh_CN", "en"}) {
                language.use(code);
                const DrawnView drawn(*make(), input);
                drawn.saveIfRequested(QString("figure-7-%1-%2").arg(code).arg(int{make == gui::makeRingView}));
                QCOMPARE(drawn.layoutFaults(), QStringList());
                QCOMPARE(std::ranges::count_if(
                             drawn.output().hitAreas,
                             [](const auto& area) { return std::holds_alternative<observe::EntryRef>(area.subject); }),
                         64);
                if (qstrcmp(code, "en") == 0)
                    QCOMPARE(drawn.texts().filter(QRegularExpression("^(could|cannot)")),
                             QStringList({"could win: 5 votes", "could win: 4 votes", "cannot: last term 4 is too old",
                                          "could win: 6 votes", "could win: 7 votes", "cannot: last term 4 is too old",
                                          "cannot: last term 3 is too old"}));
            }
    }

    void aStackNamesItsRangeAndItsCount() {
        Cluster cluster{.logs = {{1, 1, 1}, {1}, {1}}, .commit = 1};
        for (const Index counter : {1U, 2U, 3U}) {
            observe::Message append{.key = {1, 1, counter}, .kind = observe::MessageKind::append, .from = 1, .to = 2};
            append.firstEntry = 1 + counter;
            append.entryCount = counter < 3 ? 1 : 0;
            cluster.waiting.push_back(append);
        }
        observe::History history;
        cluster.record(history);
        const QStringList texts = DrawnView(*gui::makeRingView(), inputOf(history, kLaptopStage)).texts();
        QVERIFY2(
            texts.count("#2–3") == 1 && texts.value(texts.indexOf("#2–3") - 1) == "3" && !texts.contains("Follower"),
            qPrintable(texts.join('|')));
    }

    void severalDroppedEntriesAreARange() {
        observe::History history;
        Cluster{.logs = {{1, 2, 2, 2}}, .commit = 1}.record(history);
        history.append({{1'000'000'001, 1, 2, observe::LogTruncated{2}}});
        const DrawnView drawn(*gui::makeRingView(), inputOf(history, kLaptopStage));
        QVERIFY2(drawn.texts().contains("dropped #2–4, including x = 4"), qPrintable(drawn.texts().join('|')));
    }
};

}  // namespace log_table_test

using log_table_test::TestLogTable;
RAFTARIUM_TEST_CLASS(TestLogTable)
#include "test_log_table.moc"
