// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the Node, Members and Security tabs make of the observed state: whose majority is needed, how fast a member is,
// what a terminal gets, which certificate ends soon.
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/panels/members/member_words.h"
#include "gui/panels/members/membership.h"
#include "gui/panels/members/security_view.h"
#include "gui/panels/node/latency_window.h"
#include "gui/panels/node/node_facts.h"
#include "gui/panels/node/process_figures.h"
#include "gui/panels/node/terminal.h"
#include "gui/session/models/text/language.h"
#include "tests/runner/test_class.h"

#include <QDateTime>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

using namespace raftarium;
using namespace raftarium::gui;
using observe::TimeNs;

namespace {

constexpr TimeNs kMs = 1'000'000, kS = 1'000'000'000;

// n1 leads n2 and n3; n4 learns. The leader's log ends at 100; the others have up to 100, 90 and 50 of it.
observe::ClusterState fourMembers() {
    observe::ClusterState state;
    state.leader = 1;
    for (observe::NodeId id = 1; id <= 4; ++id) {
        observe::NodeState& node = state.nodes[id];
        node.id = id;
        node.name = "n" + std::to_string(id);
        node.process = observe::ProcessState::running;
        state.configuration.members.push_back({id, node.name, {}, {}, id == 4});
    }
    state.configuration.voters = {1, 2, 3};
    state.configuration.learners = {4};
    observe::NodeState& leader = state.nodes[1];
    leader.role = observe::Role::leader;
    leader.log.firstIndex = 1;
    leader.log.lastIndex = leader.log.durableIndex = 100;
    leader.log.commitIndex = leader.log.appliedIndex = 99;
    const std::uint64_t matches[] = {100, 100, 90, 50};
    for (observe::NodeId id = 1; id <= 4; ++id)
        leader.progress.push_back(
            {id, observe::ProgressState::replicate, matches[id - 1], matches[id - 1] + 1, 0, false, true});
    return state;
}

void addEntry(observe::NodeState& node, const std::string& text, std::uint8_t type) {
    observe::LogEntry entry;
    entry.index = node.log.lastIndex;
    entry.term = 1;
    entry.type = type;
    entry.operation = telemetry::parseOldSummary(text);
    node.log.entries.pushBack(std::move(entry));
}

observe::Event eventAt(TimeNs at, std::uint64_t sequence, observe::EventKind kind) {
    return {at, 1, sequence, std::move(kind)};
}

}  // namespace

class TestMemberPanels : public QObject {
    Q_OBJECT

private slots:
    void withoutAChangeThereIsOneGroup() {
        observe::ClusterState state = fourMembers();
        state.nodes[3].process = observe::ProcessState::stopped;
        const MemberChange change = memberChange(state);
        QVERIFY(change.kind == MemberChange::Kind::none);
        QCOMPARE(change.groups.size(), std::size_t{1});
        QCOMPARE(change.groups[0].needed, std::size_t{2});
        QVERIFY(change.groups[0].have == std::vector<observe::NodeId>({1, 2}));
        QCOMPARE(groupText(change, change.groups[0]), QStringLiteral("2 up (quorum: 2)"));
        QCOMPARE(changeTitle(change, {}), QStringLiteral("3 voting members"));
        QVERIFY(changeSteps(change, {}).isEmpty());
    }

    // A change counts with the voters there were before it.
    void aChangeIsDecidedByTheVotersOfNow_data() {
        QTest::addColumn<QString>("entry");
        QTest::addColumn<QString>("title");
        QTest::addColumn<int>("votersThen");
        QTest::addColumn<QString>("neededThen");
        QTest::newRow("add") << "add 5 http://127.0.0.1:9"
                             << "5 joins as a voter" << 4 << "will need 3";
        QTest::newRow("learner") << "add learner 5 http://127.0.0.1:9"
                                 << "5 joins as a learner" << 0 << "";
        QTest::newRow("promote") << "promote n4 http://127.0.0.1:4"
                                 << "n4 is promoted" << 4 << "will need 3";
        QTest::newRow("remove") << "remove 2"
                                << "n2 leaves" << 2 << "will need 2";
    }
    void aChangeIsDecidedByTheVotersOfNow() {
        QFETCH(QString, entry);
        QFETCH(QString, title);
        QFETCH(int, votersThen);
        QFETCH(QString, neededThen);
        observe::ClusterState state = fourMembers();
        addEntry(state.nodes[1], entry.toStdString(), 1);
        const MemberChange change = memberChange(state);
        QCOMPARE(change.index, std::uint64_t{100});
        const QString who =
            change.member == 5 ? QStringLiteral("5") : QString::fromStdString(state.nameOf(change.member));
        QCOMPARE(changeTitle(change, who), title);
        QCOMPARE(groupText(change, change.groups[0]), QStringLiteral("has 2, needs 2"));  // n3 lacks entry 100
        QCOMPARE(change.groups.size(), std::size_t{votersThen > 0 ? 2U : 1U});
        if (votersThen == 0) return;
        QCOMPARE(static_cast<int>(change.groups[1].voters.size()), votersThen);
        QVERIFY(!change.groups[1].decides);
        QCOMPARE(groupText(change, change.groups[1]), neededThen);
    }

    void aWriteIsNoChangeOfMembers() {
        observe::ClusterState state = fourMembers();
        addEntry(state.nodes[1], "put add 1", 0);
        QVERIFY(memberChange(state).kind == MemberChange::Kind::none);
    }

    void inAJointConfigurationBothGroupsDecide() {
        observe::ClusterState state = fourMembers();
        state.configuration.votersOutgoing = {1, 2, 3};
        state.configuration.voters = {1, 3, 4};
        addEntry(state.nodes[1], "leave joint configuration", 2);
        const MemberChange change = memberChange(state);
        QVERIFY(change.kind == MemberChange::Kind::joint);
        QCOMPARE(groupText(change, change.groups[0]), QStringLiteral("has 2, needs 2"));
        QCOMPARE(groupText(change, change.groups[1]), QStringLiteral("has 1, needs 2"));
        QVERIFY(change.groups[0].enough() && !change.groups[1].enough() && change.groups[1].decides);
        QCOMPARE(countsAs(state, change, 2), QStringLiteral("voter (leaving)"));
    }

    void aLearnerNeedsNineTenths() {
        observe::ClusterState state = fourMembers();
        QCOMPARE(learnerProgress(state).needed, std::uint64_t{90});
        for (const std::uint64_t match : {89U, 90U}) {
            state.nodes[1].progress[3].match = match;
            QCOMPARE(learnerProgress(state).ready(), match == 90);
        }
        state.nodes[1].log.durableIndex = 11;  // 9.9 entries
        QCOMPARE(learnerProgress(state).needed, std::uint64_t{10});
        const base::Error refused = base::makeError(base::ApiError::learnerNotReady);
        QVERIFY(isOfServer(refused));
        state.nodes[1].log.durableIndex = 100;
        QVERIFY(refusalReason(base::apiErrorOf(refused), learnerProgress(state)).contains(QStringLiteral("needs 90")));
        QVERIFY(refusalReason(base::ApiError::noSpace, {}).isEmpty());
    }

    void theFirstStepThatLagsIsMarked() {
        observe::NodeState node = fourMembers().nodes[1];
        const auto lagging = [&] {
            QStringList out;
            for (const QVariant& step : logSteps(node))
                if (step.toMap()["lags"].toBool()) out << step.toMap()["label"].toString();
            return out;
        };
        QCOMPARE(lagging(), QStringList{"committed"});
        node.log.durableIndex = 98;
        QCOMPARE(lagging(), QStringList{"on disk"});
        node.process = observe::ProcessState::stopped;
        QVERIFY(lagging().isEmpty());
        QCOMPARE(logSteps(node)[1].toMap()["value"].toString(), QStringLiteral("98"));
        QCOMPARE(logSteps(node)[0].toMap()["value"].toString(), QStringLiteral("–"));
        node.log = {};
        QCOMPARE(logSteps(node)[1].toMap()["value"].toString(), QStringLiteral("–"));
        QVERIFY2(keptFacts(node, {}).isEmpty(), "nothing is known of one that has not reported");
    }

    void stallsAreListed() {
        observe::NodeState node = fourMembers().nodes[1];
        node.storage.holds = {true, false, true};
        const auto lastFact = [&node] {
            return keptFacts(node, [](observe::NodeId) { return QString(); }).last().toMap();
        };
        QCOMPARE(lastFact()["value"].toString(), QStringLiteral("backend, compaction"));
        node.process = observe::ProcessState::stopped;
        QVERIFY(lastFact()["label"].toString() != QStringLiteral("stalled"));
    }

    // Following a cluster gives the same as looking at each instant anew.
    void latenciesOfTheLastMinute() {
        observe::History history;
        LatencyWindow followed;
        std::uint64_t sequence = 0;
        for (int second = 1; second <= 130; ++second) {
            const TimeNs at = second * kS;
            const auto index = static_cast<std::uint64_t>(second);
            history.append({eventAt(at, ++sequence, observe::WalSynced{.index = index, .durationNs = second * kMs}),
                            eventAt(at + kMs, ++sequence, observe::CommitAdvanced{index, 1}),
                            eventAt(at + 3 * kMs, ++sequence, observe::Applied{index, index, second})});
            followed.show(history, 1, at + 10 * kMs);
            LatencyWindow fresh;
            fresh.show(history, 1, at + 10 * kMs);
            QVERIFY2(followed.syncs() == fresh.syncs() && followed.applies() == fresh.applies(),
                     qPrintable(QString::number(second)));
        }
        QCOMPARE(followed.syncs().size(), std::size_t{60});
        QCOMPARE(quantile(followed.syncs(), 0.5), 100 * kMs);
        QCOMPARE(quantile(followed.syncs(), 0.99), 130 * kMs);
        QCOMPARE(quantile(followed.applies(), 0.5), 2 * kMs);
        followed.show(history, 1, 5 * kS);
        QCOMPARE(followed.syncs().size(), std::size_t{5});
        followed.show(history, 2, 5 * kS);
        QVERIFY(followed.syncs().empty());
        QCOMPARE(quantile(followed.syncs(), 0.5), TimeNs{0});
    }

    void lastContact() {
        observe::History history;
        observe::MessageReceived received;
        received.message.from = 2;
        received.message.to = 1;
        history.append({eventAt(10 * kS, 1, received), eventAt(12 * kS, 2, received),
                        eventAt(14 * kS, 3, observe::CommitAdvanced{1, 1})});
        const LastHeard heard(history, 1, 15 * kS);
        QCOMPARE(heard.ago(2).value_or(0), 3 * kS);
        QVERIFY(!heard.ago(3));
        QVERIFY(heard.silent(2, 2 * kS) && !heard.silent(2, 4 * kS) && heard.silent(3, 4 * kS));
    }

    // The process of this test stands for a member's.
    void whatAProcessUses() {
        const auto figures = readProcess(static_cast<int>(::getpid()));
        QVERIFY(figures);
        QVERIFY(figures->residentBytes > 1'000'000 && figures->upMs >= 0 && figures->upMs < 24LL * 3600 * 1000);
        QVERIFY(!readProcess(-1));
        QCOMPARE(sizeText(999), QStringLiteral("999 bytes"));
        QCOMPARE(sizeText(1'234), QStringLiteral("1.2 KiB"));
        QCOMPARE(sizeText(1'023'700), QStringLiteral("1.0 MiB"));
        QCOMPARE(sizeText(38'400'000), QStringLiteral("37 MiB"));
    }

    // A script stands for the terminal program: it runs what it is told to.
    void aTerminalKnowsTheMember() {
        QTemporaryDir directory;
        const QString program = directory.filePath(QStringLiteral("my-terminal")),
                      out = directory.filePath(QStringLiteral("out"));
        QFile script(program);
        QVERIFY(script.open(QIODevice::WriteOnly));
        script.write("#!/bin/sh\n[ \"$1\" = -e ] && shift\nexec \"$@\" </dev/null\n");
        script.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        script.close();
        QFile shell(directory.filePath(QStringLiteral("shell")));
        QVERIFY(shell.open(QIODevice::WriteOnly));
        shell.write("#!/bin/sh\necho \"$ETCDCTL_ENDPOINTS|$PATH\" > \"" + out.toUtf8() + ".part\"\nmv \"" +
                    out.toUtf8() + ".part\" \"" + out.toUtf8() + "\"\n");
        shell.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        shell.close();
        const QByteArray before = qgetenv("SHELL");
        qputenv("TERMINAL", program.toUtf8());
        qputenv("SHELL", shell.fileName().toUtf8());
        const auto terminal = findTerminal();
        QVERIFY(terminal && terminal->path == program);
        QVERIFY(openTerminal(*terminal, {QStringLiteral("ETCDCTL_ENDPOINTS=127.0.0.1:7")}, QStringLiteral("hello")));
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(out), 30'000);
        qputenv("SHELL", before);
        qunsetenv("TERMINAL");
        QFile written(out);
        QVERIFY(written.open(QIODevice::ReadOnly));
        const QString said = QString::fromUtf8(written.readAll());
        QVERIFY2(said.startsWith(QStringLiteral("127.0.0.1:7|") + QCoreApplication::applicationDirPath()),
                 qPrintable(said));
    }

    void certificatesSayUntilWhen() {
        const std::int64_t now = QDateTime::currentSecsSinceEpoch(), day = 24 * 3600;
        control::TlsReport report;
        report.tls = control::ClientTls::mutual;
        for (const std::int64_t days : {100, 29, -1}) {
            control::CertificateUse use;
            use.node = "n1";
            use.untilS = now + days * day + 60;
            report.certificates.push_back(use);
        }
        report.certificates.push_back({});
        report.certificates.back().problem = {RAFTARIUM_TEXT("Control", "{0}"), {"no such file"}};
        SecurityView view;
        view.show(report);
        QStringList states, left;
        for (const QVariant& row : view.certificates()) {
            states << row.toMap()["state"].toString();
            left << row.toMap()["left"].toString();
        }
        QCOMPARE(states, QStringList({"good", "soon", "over", "bad"}));
        QCOMPARE(left, QStringList({"100 days left", "29 days left", "expired", ""}));
        QVERIFY(view.tls());
    }

private:
    Language m_language;  // has the plural forms
};

RAFTARIUM_TEST_CLASS(TestMemberPanels)
#include "test_member_panels.moc"
