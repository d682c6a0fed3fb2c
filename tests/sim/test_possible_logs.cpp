// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test checks that no state of a simulated cluster is rejected as given logs.
#include "cluster/control/given/impossible_logs.h"
#include "cluster/control/given/log_notation.h"
#include "tests/runner/test_class.h"
#include "tests/sim/simulation.h"

#include <QTest>

using namespace raftarium;

class TestPossibleLogs : public QObject {
    Q_OBJECT
    using Member = sim::ClusterChecks::Member;

    // Returns true if anything has changed. A member that has not started yet keeps its empty log.
    static bool update(control::GivenLogs& logs, const sim::ClusterChecks& checks,
                       sim::ClusterChecks::Log Member::* which) {
        bool hasChanged = std::exchange(logs.commitIndex, checks.committed()) != checks.committed();
        for (std::size_t row = 0; const auto& [id, member] : checks.members()) {
            const auto& log = member.*which;
            control::GivenNode& node = logs.nodes.at(row++);
            hasChanged |= std::exchange(node.term, log.state.term) != log.state.term;
            if (node.entries.size() == log.last() && node.lastTerm() == log.termAt(log.last())) continue;
            hasChanged = true;
            node.entries.clear();
            for (const raft::Entry& entry : log.entries) node.entries.push_back({entry.term});
        }
        return hasChanged;
    }

private slots:
    void simulatedStatesAreNeverCalledImpossible() {
        std::size_t states = 0, diverged = 0;
        for (std::uint64_t seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 1000U : 20U); ++seed) {
            sim::Options options = sim::optionsOfSeed(seed);
            options.membership = 0;
            options.snapshotCount = 1'000'000;  // the logs stay whole
            options.think = 500 * base::kMillisecond;
            control::GivenLogs inMemory{std::vector<control::GivenNode>(static_cast<std::size_t>(options.members))},
                onDisk = inMemory;
            std::string rejection;
            sim::RunOptions run;
            run.afterEachStep = [&](const sim::ClusterChecks& checks) {
                // Each member commits the bootstrap entries by itself, which is not part of Raft.
                if (checks.committed() <= inMemory.nodes.size()) return;
                for (const auto& [logs, which] : {std::pair(&inMemory, &Member::log), {&onDisk, &Member::durable}}) {
                    if (!rejection.empty() || !update(*logs, checks, which)) continue;
                    ++states;
                    const control::GivenNode& newest = logs->nodes[logs->newestRow()];
                    diverged += std::ranges::any_of(logs->nodes, [&](const auto& node) {
                        return node.lastTerm() != newest.termAt(node.entries.size());
                    });
                    if (const auto found = control::findImpossibility(*logs))
                        rejection = found->reason.english() + "\n" + control::formatGivenLogs(*logs);
                }
            };
            QVERIFY(!sim::simulate(options, run).fault);
            QVERIFY2(rejection.empty(), ("seed " + std::to_string(seed) + ": " + rejection).c_str());
        }
        qInfo() << states << "states, of which" << diverged << "have conflicting entries";
        QVERIFY(diverged > 100);
    }
};

RAFTARIUM_TEST_CLASS(TestPossibleLogs)
#include "test_possible_logs.moc"
