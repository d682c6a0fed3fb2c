// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Completions, asked for in the shells themselves, and the generated parts of manual pages.
#include "cluster/tools/manual/completion.h"
#include "cluster/tools/manual/man_page.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium::tools;

namespace {

const Tree& example() {
    static const Tree tree = Tree::parse(R"({
      "name": "raft-tool", "text": "", "arguments": [],
      "flags": [{"names": ["--endpoints"], "text": "Servers", "value": true, "variable": "ETCDCTL_ENDPOINTS"},
                {"names": ["--help", "-h"], "text": "This text.", "value": false}],
      "commands": [
        {"name": "cluster", "text": "Local clusters", "arguments": [], "flags": [], "commands": [
          {"name": "start", "text": "Starts 'one'", "arguments": ["name"], "commands": [], "flags": [
            {"names": ["--nodes"], "text": "How many: 1 to 9", "value": true},
            {"names": ["--help", "-h"], "text": "This text.", "value": false}]},
          {"name": "stop", "text": "Stops one", "arguments": [], "commands": [], "flags": []}]},
        {"name": "get", "text": "Reads", "arguments": ["key"], "commands": [], "flags": []}]})");
    return tree;
}

struct Said {
    int code = -1;
    QStringList lines;
    QString error;
};

Said run(const QString& program, const QStringList& arguments) {
    QProcess process;
    process.start(program, arguments);
    process.closeWriteChannel();
    if (!process.waitForFinished(60'000)) return {};
    QStringList lines = QString::fromUtf8(process.readAllStandardOutput()).split('\n', Qt::SkipEmptyParts);
    lines.sort();
    return {process.exitCode(), lines, QString::fromUtf8(process.readAllStandardError())};
}

}  // namespace

class TestManual : public QObject {
    Q_OBJECT

    // Sources the script, in which a test finds the words that were typed as "$@".
    QString scriptOf(const char* shell) {
        const auto script = completionScript(shell, example());
        QFile file(m_directory.filePath(shell));
        if (!script || !file.open(QIODevice::WriteOnly)) return {};
        file.write(QByteArray::fromStdString(*script));
        return file.fileName();
    }

    QTemporaryDir m_directory;

private slots:
    void completes_data() {
        QTest::addColumn<QStringList>("typed");
        QTest::addColumn<QStringList>("offered");
        const QStringList rootFlags{"--endpoints", "--help"};
        QTest::newRow("first") << QStringList{""} << QStringList{"cluster", "get"};
        QTest::newRow("begun") << QStringList{"cl"} << QStringList{"cluster"};
        QTest::newRow("below") << QStringList{"cluster", "st"} << QStringList{"start", "stop"};
        QTest::newRow("behind an option")
            << QStringList{"--endpoints", "get", "cluster", ""} << QStringList{"start", "stop"};
        QTest::newRow("options") << QStringList{"cluster", "start", "--n"} << QStringList{"--nodes"};
        QTest::newRow("those of all") << QStringList{"cluster", "start", "--e"} << QStringList{"--endpoints"};
        QTest::newRow("unknown") << QStringList{"x"} << QStringList{};
    }
    void completes() {
        QFETCH(QStringList, typed);
        QFETCH(QStringList, offered);
        const QString file = scriptOf("bash");
        const Said bash = run(QStringLiteral("bash"),
                              QStringList{"-c",
                                          "source \"$0\"; COMP_WORDS=(raft-tool \"$@\"); COMP_CWORD=$#; _raft_tool; "
                                          "printf '%s\\n' \"${COMPREPLY[@]}\"",
                                          file} +
                                  typed);
        QVERIFY2(bash.error.isEmpty(), qPrintable(bash.error));
        QCOMPARE(bash.lines, offered);
        if (QStandardPaths::findExecutable(QStringLiteral("fish")).isEmpty()) return;
        const Said fish = run(QStringLiteral("fish"), {"--no-config", "-c",
                                                       "source " + scriptOf("fish") + "; complete -C 'raft-tool " +
                                                           typed.join(' ') + "' | string replace -r '\\t.*' ''"});
        QVERIFY2(fish.error.isEmpty(), qPrintable(fish.error));
        QCOMPARE(fish.lines, offered);
    }

    // Whether zsh takes it; what it offers can be asked only in a terminal.
    void zshReadsIt() {
        RAFTARIUM_SKIP_WITHOUT(!QStandardPaths::findExecutable(QStringLiteral("zsh")).isEmpty(),
                               "zsh is not installed");
        const Said said = run(QStringLiteral("zsh"), {"-n", scriptOf("zsh")});
        QVERIFY2(said.code == 0 && said.error.isEmpty(), qPrintable(said.error));
    }

    void unknownShell() {
        const auto script = completionScript("tcsh", example());
        QVERIFY(!script && script.error().text.find("bash, zsh or fish") != std::string::npos);
    }

    void manualPages() {
        QCOMPARE(manText(".a -b\n'c\\d"), std::string("\\&.a \\-b\n\\&'c\\ed"));
        const std::string options = manOptions(example());
        for (const char* part :
             {"\\fB\\-\\-endpoints\\fR \\fIvalue\\fR\nServers.\n", "ETCDCTL_ENDPOINTS", "This text.\n"})
            QVERIFY2(options.find(part) != std::string::npos, options.c_str());
        const std::string commands = manCommands(example());
        QVERIFY2(commands.starts_with(".SS cluster start name\nStarts 'one'.\n.TP\n"), commands.c_str());
        QVERIFY2(commands.find(".SS get key\nReads.\n") != std::string::npos, commands.c_str());
        QVERIFY2(commands.find("\\-\\-help") == std::string::npos, commands.c_str());
    }
};

RAFTARIUM_TEST_CLASS(TestManual)
#include "test_manual.moc"
