// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The console: what may come next in a line, what is kept of long answers, and that a command prints what it prints in
// a terminal.
#include "cluster/common/base/shell_word.h"
#include "cluster/common/base/typed_syntax.h"
#include "gui/panels/console/console_model.h"
#include "gui/session/models/text/language.h"
#include "tests/gui/scene.h"
#include "tests/runner/test_class.h"

#include <QFileInfo>
#include <QProcess>
#include <QRandomGenerator>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

QString controlProgram() { return qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/raftariumctl"); }

QStringList wordsOf(const std::vector<Completion>& all) {
    QStringList words;
    for (const Completion& one : all) words.append(one.word);
    return words;
}

QString textOf(const ConsoleModel& model, ConsoleModel::Kind kind) {
    QString text;
    for (int row = 0; row < model.rowCount(); ++row)
        if (model.data(model.index(row), ConsoleModel::KindRole).toInt() == kind)
            text += model.data(model.index(row), ConsoleModel::TextRole).toString() + QLatin1Char('\n');
    return text;
}

}  // namespace

class TestConsole : public QObject {
    Q_OBJECT

private slots:
    void init();
    void completesFromTheTree_data();
    void completesFromTheTree();
    void longAnswersAreBounded();
    void printsWhatTheProgramPrints();
    void onlyOurAdviceIsTranslated();
    void whatOnlyEtcdctlHas();
    void linesThatCannotRun();
    void mistypedLinesGetACorrection();
    void punctuationInsideAValueStays();
    void whatRunsCanBeCancelled();
    void remembersWhatWasTyped();
    void splitsPastedLinesAsAShellDoes();

private:
    QTemporaryDir m_folder;
};

void TestConsole::init() {
    RAFTARIUM_SKIP_WITHOUT(QFileInfo::exists(controlProgram()), "raftariumctl is not built");
    qputenv("XDG_DATA_HOME", m_folder.path().toUtf8());
    qputenv("XDG_RUNTIME_DIR", m_folder.path().toUtf8());
}

void TestConsole::completesFromTheTree_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<QStringList>("some");
    QTest::addColumn<QString>("usage");
    QTest::newRow("begin") << "me" << QStringList{"member"} << "";
    QTest::newRow("below") << "member " << QStringList{"add", "list", "promote", "remove"} << "member";
    QTest::newRow("option") << "get x --pre" << QStringList{"--prefix"} << "get KEY";
    QTest::newRow("option of all") << "get x --write" << QStringList{"--write-out"} << "get KEY";
    QTest::newRow("option of both") << "get --he" << QStringList{"--help"} << "get KEY";
    QTest::newRow("format") << "member list -w t" << QStringList{"table"} << "member list";
    QTest::newRow("value of an option") << "get x --rev " << QStringList{} << "get KEY";
    QTest::newRow("argument") << "put me" << QStringList{} << "put KEY";
}

void TestConsole::completesFromTheTree() {
    QFETCH(QString, line);
    QFETCH(QStringList, some);
    QFETCH(QString, usage);
    QProcess program;
    program.start(controlProgram(), {QStringLiteral("commands")});
    QVERIFY(program.waitForFinished(kWithinMs));
    const CommandTree tree(program.readAllStandardOutput());
    QVERIFY(!tree.empty());
    const QStringList words = wordsOf(tree.complete(line));
    for (const QString& word : some) QVERIFY2(words.contains(word), qPrintable(words.join(QLatin1Char(' '))));
    if (some.isEmpty()) QCOMPARE(words, QStringList());
    QCOMPARE(QStringList(words).removeDuplicates(), 0);
    QVERIFY2(usage.isEmpty() ? tree.usage(line).isEmpty() : tree.usage(line).startsWith(usage),
             qPrintable(tree.usage(line)));
    QCOMPARE(CommandTree::replaced(QStringLiteral("get x --pre"), QStringLiteral("--prefix")),
             QStringLiteral("get x --prefix "));
}

void TestConsole::longAnswersAreBounded() {
    ConsoleText text;
    text.begin(QStringLiteral("get"));
    text.add(text.latest(), ConsoleBlock::Output, QStringLiteral("one\ntw"));
    text.add(text.latest(), ConsoleBlock::Output, QStringLiteral("o\n\nfour"));
    QCOMPARE(text.blocks().back().text, QStringLiteral("one\ntwo\n\nfour"));
    text.add(text.latest(), ConsoleBlock::Output, QString(9'000'000, QLatin1Char('x')));
    QVERIFY(text.blocks().back().text.size() < 2 * ConsoleText::kLineMost);
    int removed = 0;
    for (int i = 0; i < 50'000; ++i)
        removed += text.add(text.latest(), ConsoleBlock::Output, QStringLiteral("line\n")).removed;
    QVERIFY(removed > 0);
    QCOMPARE(static_cast<int>(text.blocks().size()), ConsoleText::kBlocksMost);
}

void TestConsole::printsWhatTheProgramPrints() {
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    for (const QString& line : {QStringLiteral("--version"), QStringLiteral("get --help"), QStringLiteral("get"),
                                QStringLiteral("nonsense"), QStringLiteral("raftariumctl wal dump '/no where'")}) {
        console.clear();
        console.enter(line);
        QTRY_VERIFY_WITH_TIMEOUT(!console.running(), kWithinMs);
        QString typed = line;
        QProcess program;
        program.startCommand(
            controlProgram() + QLatin1Char(' ') +
            typed.remove(QStringLiteral("raftariumctl ")).replace(QLatin1Char('\''), QLatin1Char('"')));
        QVERIFY(program.waitForFinished(kWithinMs));
        QCOMPARE(textOf(console, ConsoleModel::Output).trimmed(),
                 QString::fromUtf8(program.readAllStandardOutput()).trimmed());
        QCOMPARE(textOf(console, ConsoleModel::Error).trimmed(),
                 QString::fromUtf8(program.readAllStandardError()).trimmed());
        QCOMPARE(console.data(console.index(0), ConsoleModel::FailedRole).toBool(), program.exitCode() != 0);
    }
}

void TestConsole::onlyOurAdviceIsTranslated() {
    Language language;
    language.use(QStringLiteral("zh_CN"));
    const auto restore = qScopeGuard([&] { language.use(QStringLiteral("en")); });
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    console.enter(QStringLiteral("put num -100"));
    QTRY_VERIFY_WITH_TIMEOUT(!console.running(), kWithinMs);
    QCOMPARE(textOf(console, ConsoleModel::Error).trimmed(),
             QStringLiteral("Error: unknown shorthand flag: '1' in -100\n"
                            "如果参数以“-”开头，请在它前面加上“--”：raftariumctl put ... -- -100\n"
                            "运行“raftariumctl put --help”可查看用法。"));
}

void TestConsole::whatOnlyEtcdctlHas() {
    RAFTARIUM_SKIP_WITHOUT(!QStandardPaths::findExecutable(QStringLiteral("etcdctl")).isEmpty(),
                           "etcdctl is not installed");
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    QTRY_VERIFY(!console.completions("etcdctl ge").isEmpty());
    console.enter(QStringLiteral("etcdctl txn --help"));
    QTRY_VERIFY_WITH_TIMEOUT(!console.running(), kWithinMs);
    QVERIFY(textOf(console, ConsoleModel::Output).contains(QStringLiteral("etcdctl txn")));

    // Without an event loop, the console does not notice that the command has ended.
    console.enter(QStringLiteral("txn --help"));
    for (int section = 0; section < 3; ++section) {
        QVERIFY(console.check("get x").isEmpty() && console.takesInput());
        console.enter({});
    }
    QVERIFY(console.running() && !console.takesInput());
}

void TestConsole::mistypedLinesGetACorrection() {
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    QTRY_VERIFY(!console.completions("etcdctl ge").isEmpty());
    const std::pair<const char*, const char*> cases[] = {{"del answer/ ——prefix", "del answer/ --prefix"},
                                                         {"etcdctl　get x ——rev＝２", "etcdctl get x --rev=2"},
                                                         {"etcdctl —endpoints http：//a：1，b member list –w table",
                                                          "etcdctl --endpoints http://a:1,b member list -w table"},
                                                         {"put k “a b，c”", "put k \"a b，c\""},
                                                         {"put k ‘$1’", "put k '$1'"},
                                                         {"put　键　值　一　——prev—kv", "put 键 值　一 --prev-kv"},
                                                         {"ｌｅａｓｅ grant ６０", "lease grant 60"},
                                                         {"etcdclt gte x -rev=2", "etcdctl get x --rev=2"},
                                                         {"member lsit", "member list"},
                                                         {"pt a 1", "put a 1"},
                                                         {"delete x --prefx", "del x --prefix"},
                                                         {"cluster isolate n1", "cluster partition n1"},
                                                         {"put k 他说“好”——鲁迅", ""},
                                                         {"put k “好”他说", ""},
                                                         {"put k '——prefix “a”'", ""},
                                                         {"put k -- ——prefix", ""},
                                                         {"cluster partition n1，n2", "cluster partition n1,n2"},
                                                         {"put gte：１ lsit", ""},
                                                         {"compact 3", ""},
                                                         {"get x -wjson", ""}};
    for (const auto& [typed, corrected] : cases) QCOMPARE(console.check(typed).value("line").toString(), corrected);
    QVERIFY(console.check("del a ——prefix").value("reason").toString().contains("a long dash (—)"));
    QCOMPARE(base::correctFilter("key：“a：b”　—term：１，2").value_or(base::SyntaxCorrection()).line,
             "key:\"a：b\" -term:1,2");
    QVERIFY(!base::correctFilter("key:a：b \"key：c\" 价格：1"));
}

void TestConsole::punctuationInsideAValueStays() {
    const QStringList pieces = QString("a|字|—|——|“|”|‘|：|＝|，|２|　|-| |'|\"|\\|put|w").split(u'|');
    QRandomGenerator random(1);
    const auto textOfFirst = [&](qsizetype kinds) {
        std::string text;
        for (int length = random.bounded(9); length > 0; --length) text += pieces[random.bounded(kinds)].toStdString();
        return text;
    };
    for (int round = 0; round < 5000; ++round) {
        const std::string bare = "put k v" + textOfFirst(pieces.indexOf("　")), any = textOfFirst(pieces.size());
        QVERIFY2(!base::correctCommand(bare), bare.c_str());
        QVERIFY2(!base::correctCommand("put k " + base::shellQuoted(any)), any.c_str());
        for (const auto& found : {base::correctCommand(any), base::correctFilter(any)})
            QVERIFY2(!found || found->line != any, any.c_str());
    }
}

void TestConsole::linesThatCannotRun() {
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    console.enter(QStringLiteral("get x | wc"));
    QVERIFY(!console.running());
    QVERIFY(!textOf(console, ConsoleModel::Error).trimmed().isEmpty());
    console.enter(QStringLiteral("   "));
    QCOMPARE(console.rowCount(), 2);
}

void TestConsole::whatRunsCanBeCancelled() {
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    console.enter(QStringLiteral("put x --endpoints 127.0.0.1:1"));  // waits for its value
    QVERIFY(console.running());
    console.enter(QStringLiteral("a value"));
    QCOMPARE(textOf(console, ConsoleModel::Input).trimmed(), QStringLiteral("a value"));
    console.cancel();
    QTRY_VERIFY_WITH_TIMEOUT(!console.running(), kWithinMs);
    QVERIFY2(!console.data(console.index(0), ConsoleModel::FailedRole).toBool(),
             "who ends a watch finds nothing wrong");
    QVERIFY(textOf(console, ConsoleModel::Input).contains(QStringLiteral("Canceled.")));
}

void TestConsole::remembersWhatWasTyped() {
    Session session([] { return observe::TimeNs{0}; });
    ConsoleModel console;
    console.setSession(&session);
    for (const char* line : {"get 'a", "get 'b", "get 'b", " get 'secret"}) console.enter(QString::fromLatin1(line));
    const QString typing = QStringLiteral("pu");
    QCOMPARE(console.recall(-1, typing), QStringLiteral("get 'b"));
    QCOMPARE(console.recall(-1, {}), QStringLiteral("get 'a"));
    QCOMPARE(console.recall(-1, {}), QStringLiteral("get 'a"));
    QCOMPARE(console.recall(1, {}), QStringLiteral("get 'b"));
    QCOMPARE(console.recall(1, {}), typing);
}

void TestConsole::splitsPastedLinesAsAShellDoes() {
    const ConsoleModel console;
    const auto split = [&console](const char* pasted) {
        return console.splitLines(QString::fromUtf8(pasted)).join(u'|');
    };
    QCOMPARE(split("put a 1\r\nget a\r\n"), QStringLiteral("put a 1|get a"));
    QCOMPARE(split("get a \\\n--prefix\nget b"), QStringLiteral("get a --prefix|get b"));
    QCOMPARE(split("put a 'one\ntwo'\nget a"), QStringLiteral("put a 'one\ntwo'|get a"));
    QCOMPARE(split("put a it\\'s\nget a"), QStringLiteral("put a it\\'s|get a"));
    QCOMPARE(split("txn\n\nput a 1\n\n"), QStringLiteral("txn||put a 1|"));
}

RAFTARIUM_TEST_CLASS(TestConsole)
#include "test_console.moc"
