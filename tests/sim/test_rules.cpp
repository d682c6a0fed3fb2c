// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the rulebook against simulated clusters with faults. They recompute each reported rule from the
// preceding events, and verify that the rules allow every vote and commit.
#include "cluster/observe/rules/rule_check.h"
#include "cluster/observe/trace/trace_file.h"
#include "tests/runner/test_class.h"
#include "tests/sim/simulation.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

constexpr std::size_t kMaxEvents = 1'000'000;

// Returns the first rule that has been checked too rarely.
std::optional<Rule> rarelyCheckedRule(const RuleCheck& check) {
    if (check.checked(Rule::conflictTruncated) == 0) return Rule::conflictTruncated;
    for (const Rule rule :
         {Rule::higherTermStepsDown, Rule::oneVotePerTerm, Rule::logUpToDate, Rule::leaderLease, Rule::logMatching,
          Rule::commitOwnTermOnly, Rule::majorityCommits, Rule::checkQuorum, Rule::oldTermIgnored,
          Rule::readNeedsOwnTerm, Rule::answerMovesMatch, Rule::followLeadersCommit, Rule::committedStays})
        if (check.checked(rule) <= 100) return rule;
    return std::nullopt;
}

std::vector<Event> eventsOfRun(std::uint64_t seed) {
    const QTemporaryDir directory;
    sim::RunOptions run;
    run.trace = directory.filePath("run.trace").toStdString();
    const sim::Result result = sim::simulate(sim::optionsOfSeed(seed), run);
    if (result.fault) return {};
    auto content = readTrace(run.trace);
    return content.ok() ? std::move(content->events) : std::vector<Event>();
}

std::optional<RuleCheck::Fault> firstFault(RuleCheck& check, const std::vector<Event>& events) {
    ClusterState state;
    for (const Event& event : events) {
        if (auto fault = check.add(event, state)) return fault;
        reduce(state, event);
    }
    return std::nullopt;
}

}  // namespace

class TestRules : public QObject {
    Q_OBJECT
private slots:
    void simulatedEventsAgree() {
        const std::size_t minEvents = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? kMaxEvents : kMaxEvents / 4;
        RuleCheck check;
        std::size_t events = 0;
        std::uint64_t seed = 1;
        for (; events < minEvents || (events < kMaxEvents && rarelyCheckedRule(check)); ++seed) {
            const std::vector<Event> run = eventsOfRun(seed);
            QVERIFY2(!run.empty(), qPrintable(QStringLiteral("seed %1 has a fault of its own").arg(seed)));
            events += run.size();
            const auto fault = firstFault(check, run);
            QVERIFY2(!fault, fault ? qPrintable(QStringLiteral("seed %1, %2 ns, member %3, rule %4: %5")
                                                    .arg(seed)
                                                    .arg(fault->atNs)
                                                    .arg(fault->node, 0, 16)
                                                    .arg(static_cast<int>(fault->rule))
                                                    .arg(QString::fromStdString(fault->text)))
                                   : "");
        }
        qInfo("%zu events of %llu runs: %llu values computed anew", events, static_cast<unsigned long long>(seed - 1),
              static_cast<unsigned long long>(check.checkedValues()));
        const auto rare = rarelyCheckedRule(check);
        QVERIFY2(!rare, rare ? qPrintable(QStringLiteral("rule %1").arg(static_cast<int>(*rare))) : "");
    }

    // Each rule whose values the events tell: one of them a little wrong, and it is found.
    void aWrongValueIsFound() {
        const std::vector<Event> run = eventsOfRun(5);
        RuleCheck right;
        QVERIFY(!firstFault(right, run));
        for (const Rule rule : {Rule::oneVotePerTerm, Rule::logUpToDate, Rule::logMatching, Rule::majorityCommits,
                                Rule::commitOwnTermOnly, Rule::higherTermStepsDown}) {
            std::vector<Event> changed = run;
            const auto one = std::find_if(changed.begin() + static_cast<std::ptrdiff_t>(changed.size() / 2),
                                          changed.end(), [rule](const Event& event) {
                                              const auto* fired = std::get_if<RuleFired>(&event.kind);
                                              return fired && fired->rule == rule;
                                          });
            QVERIFY(one != changed.end());
            std::get<RuleFired>(one->kind).values[1] += 1;
            RuleCheck check;
            const auto fault = firstFault(check, changed);
            QVERIFY2(fault && fault->rule == rule, qPrintable(QString::number(static_cast<int>(rule))));
        }
    }
};

RAFTARIUM_TEST_CLASS(TestRules)
#include "test_rules.moc"
