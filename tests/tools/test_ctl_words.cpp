// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how command lines are normalized, and which exit code each program returns.
#include "cluster/common/base/api_error.h"
#include "cluster/tools/ctl/ctl_check.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_program.h"
#include "cluster/tools/ctl/ctl_words.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <utility>

using namespace raftarium;
using namespace raftarium::tools;

class TestCtlWords : public QObject {
    Q_OBJECT
private slots:
    void normalizesArguments_data() {
        QTest::addColumn<bool>("ours");
        QTest::addColumn<QString>("spelled");
        const auto row = [](const char* typed, const char* spelled, bool ours = true) {
            QTest::newRow(typed) << ours << spelled;
        };
        row("get a", "get a");
        row("comp 5", "comp 5");  // ambiguous: compaction or completion
        row("compact 5", "compact 5");
        row("snap sav f", "snapshot save f");
        row("-w json mem li", "-w json member list");
        row("--endpoints get mem li", "--endpoints get member list");
        row("get lea -w=json", "get lea --write-out=json");
        row("txn -i=true", "txn --interactive=true");
        row("help lease grant", "lease grant --help");
        row("help", "--help");
        row("--rev 2 get a", "get --rev 2 a", false);
        row("--prefix=true get b", "get --prefix=true b", false);
        row("--prefix --limit 1 -w json get a", "-w json get --prefix --limit 1 a", false);
        row("--prefix get c", "get --prefix c");
        row("--prefix /a make-mirror b", "make-mirror --prefix /a b", false);
        row("--data-dir get snapshot restore f", "snapshot restore --data-dir get f");
        row("snap --name n1 rest f --name n2", "snapshot restore --name n1 f --name n2");
        row("-i=true txn", "txn --interactive=true");
        row("--cluster endpoint status", "endpoint status --cluster", false);
        row("--nodes 3 --detach cluster start a", "cluster start --nodes 3 --detach a");
        row("--no-such-flag get a", "--no-such-flag get a");
        row("--rev", "--rev");
        row("endpoint --cluster health", "endpoint --cluster health");
        row("endpoint --cluster demo health", "--cluster=demo endpoint health");
        row("endpoint health --cluster", "endpoint health --cluster");
        row("endpoint --cluster=true health", "endpoint --cluster=true health");
        row("endpoint --cluster=demo health", "--cluster=demo endpoint health");
        row("--cluster demo endpoint health --cluster", "--cluster demo endpoint health --cluster");
        row("endpoint --cluster health -w=json", "endpoint --cluster health --write-out=json", false);
    }
    void normalizesArguments() {
        QFETCH(bool, ours);
        QFETCH(QString, spelled);
        const Program program = ours ? Program::raftariumctl : Program::etcdctl;
        CLI::App app("", nameOf(program));
        Commands commands(app, program);
        std::vector<std::string> words;
        for (const QString& word : QString::fromUtf8(QTest::currentDataTag()).split(' '))
            words.push_back(word.toStdString());
        std::size_t flagsEnd = words.size();
        addProgramFor(commands, {words, flagsEnd, false});
        normalizeArguments(app, words, flagsEnd);
        QString said;
        for (const std::string& word : words) said += (said.isEmpty() ? "" : " ") + QString::fromStdString(word);
        QCOMPARE(said, spelled);
        QCOMPARE(flagsEnd, words.size());
    }

    void onlyTheNamedCommandIsBuilt() {
        for (const Program program : {Program::raftariumctl, Program::etcdctl, Program::etcdutl}) {
            CLI::App whole("", nameOf(program));
            Commands all(whole, program);
            addProgram(all);
            const auto every = std::as_const(whole).get_subcommands({});
            for (const CLI::App* expected : every) {
                const std::string& name = expected->get_name();
                CLI::App part("", nameOf(program));
                Commands some(part, program);
                addProgramFor(some, {{"-w", "json", name}, 3, false});
                QCOMPARE(part.get_subcommand(name)->help(), expected->help());
                const bool isWhole = std::as_const(part).get_subcommands({}).size() == every.size();
                QVERIFY2(isWhole == (name == "commands" || name == "completion"), name.c_str());
            }
        }
    }

    void programsByName() {
        QCOMPARE(programFromPath("/usr/local/bin/etcdctl"), Program::etcdctl);
        QCOMPARE(programFromPath("etcdutl"), Program::etcdutl);
        QCOMPARE(programFromPath("./raftariumctl"), Program::raftariumctl);
        QCOMPARE(programFromPath("/etcdctl/x"), Program::raftariumctl);
    }

    void exitCodes() {
        const auto codes = [](const base::Error& error) {
            return std::pair(exitCode(error, Program::raftariumctl), exitCode(error, Program::etcdctl));
        };
        QCOMPARE(codes(usage("x")), std::pair(2, 128));
        QCOMPARE(codes(usage("x", Exit::unsupported)), std::pair(2, 4));
        QCOMPARE(codes({base::Errc::unavailable, "x"}), std::pair(1, 1));
        QCOMPARE(codes(exitingWith({base::Errc::aborted, "x"}, Exit::interrupted)), std::pair(1, 5));
        QCOMPARE(codes(programEnded(7, "x")), std::pair(7, 7));
        QCOMPARE(codes(base::makeError(base::ApiError::authFailed)), std::pair(1, 2));
        QVERIFY(isUsage(usage("x")) && !isUsage(programEnded(7, "x")));
    }

    void performanceVerdicts() {
        load::LoadReport report;
        for (int i = 0; i < 100; ++i) report.latency.add(i % 2 == 0 ? 1'000'000 : 3'000'000);
        report.operations = 9'100;
        report.seconds = 60;
        QVERIFY(std::abs(report.latency.deviationNs() - 1e6) < 1);
        QCOMPARE(judgePerf(report, 150).text,
                 std::string("PASS: Throughput is 152 writes/s\nPASS: Slowest request took 0.003000s\n"
                             "PASS: Stddev is 0.001000s\nPASS\n"));
        QVERIFY(judgePerf(report, 150).passed);
        QVERIFY(!judgePerf(report, 1000).passed);
        report.latency.add(600'000'000);
        const PerfVerdict slow = judgePerf(report, 150);
        QVERIFY(!slow.passed && slow.text.find("Slowest request took too long: 0.600000s") != std::string::npos);
    }
};

RAFTARIUM_TEST_CLASS(TestCtlWords)
#include "test_ctl_words.moc"
