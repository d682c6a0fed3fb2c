// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run `raftariumctl keys` as a user would, on real etcd with authentication and on a local cluster.
#include "cluster/control/store/key_file.h"
#include "tests/control/plan/plan_test.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/ports/slow_relay.h"
#include "tests/runner/paths.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

#include <csignal>
#include <fstream>

namespace raftarium::test {

class TestCtlKeys : public QObject {
    Q_OBJECT

    struct Output {
        QString keysAndTotals() const { return out.section("\n\n", 1); }
        int code = -1;
        QString out, error;
    };

    static void start(QProcess& process, const QString& line, const KeyValues& input = {}) {
        process.start(buildPath("bin/raftariumctl"), line.split(' '));
        for (const auto& [key, value] : input) process.write(control::keyFileLine(key, value, 0).c_str());
        process.closeWriteChannel();
        while (process.bytesToWrite() > 0 && process.waitForBytesWritten(e2e::kWithinMs)) {
        }
    }
    static Output finish(QProcess& process) {
        process.waitForFinished(e2e::kWithinMs);
        return {process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1, process.readAllStandardOutput(),
                process.readAllStandardError()};
    }
    static Output ctl(const QString& line, const KeyValues& input = {}) {
        QProcess process;
        start(process, line, input);
        return finish(process);
    }
    static QString asRoot(int port) { return QString("--endpoints=127.0.0.1:%1 --user=root:secret keys ").arg(port); }
    Output keys(const QString& line, const KeyValues& input = {}) const {
        return ctl(asRoot(m_server->port()) + line, input);
    }

    std::optional<PlanServer> m_server;

private slots:
    void initTestCase() { m_server.emplace(etcdForPlans().isEmpty() ? nodeForPlans() : etcdForPlans()); }
    void init() { m_server->remove(""); }

    void importSkipsAndListsExistingKeys() {
        m_server->put({{"a/old", "1"}, {"a/same", "1"}});
        const KeyValues file{{"a/\n\xff", "2"}, {"a/old", "2"}, {"a/same", "1"}, {"b", "2"}};
        Output run = keys("import - --prefix a/ --dry-run", file);
        QCOMPARE(run.code, 0);
        VERIFY_CONTAINS(run.out, QString("Target: 127.0.0.1:%1 (cluster ID ").arg(m_server->port()));
        VERIFY_CONTAINS(run.out, "\nFile format: rows with a key and a value\n");
        QCOMPARE(run.keysAndTotals(),
                 "Create                  a/\\n\\xff = \"2\"\n"
                 "Skip: already exists    a/old = \"2\", currently \"1\"\n"
                 "Skip: already the same  a/same = \"1\"\n\n"
                 "Create                  1 key\n"
                 "Skip: already the same  1 key\n"
                 "Skip: already exists    1 key\n"
                 "Keys in the file that do not start with \"a/\" are left out: 1.\n"
                 "To replace the keys that already exist, add --overwrite.\n"
                 "This was a dry run, so nothing was written.\n");
        QCOMPARE(m_server->values().size(), 2U);
        run = keys("import -", file);
        QCOMPARE(run.code, 0);
        VERIFY_CONTAINS(run.out, "Skip: already exists    a/old\n");
        QVERIFY(!run.out.contains("xff"));
        QCOMPARE(m_server->values().at("a/old"), "1");
        QCOMPARE(keys("import - --overwrite", file).code, 0);
        QVERIFY(m_server->values() == file);
    }

    void jsonListsEveryKey() {
        m_server->put({{"a/\xff", "1"}, {"a/名", "2"}, {"b/名", "3"}});
        const Output run = keys("move a/ b/ --prefix -w json");
        QCOMPARE(run.code, 0);
        const QJsonObject report = QJsonDocument::fromJson(run.out.toUtf8()).object();
        const QJsonArray expected{
            QJsonObject{{"key", "b/名"}, {"source", "a/名"}, {"action", "exists"}, {"outcome", "skipped"}},
            QJsonObject{{"key64", "Yi//"}, {"source64", "YS//"}, {"action", "create"}, {"outcome", "written"}}};
        QCOMPARE(report["keys"].toArray(), expected);
        QCOMPARE(report["totals"].toObject(), (QJsonObject{{"skipped", 1}, {"written", 1}}));
        QCOMPARE(report["revision"].toInteger(), m_server->revision());
    }

    void aDryRunShowsWhereValuesDifferButNoSecret() {
        const std::string same(200, 'x');
        m_server->put({{"long", same + "old" + same}, {"/registry/secrets/a", "before"}});
        const KeyValues file{{"long", same + "new" + same}, {"/registry/secrets/a", "after"}};
        const QString text = keys("import - --overwrite --dry-run", file).out;
        const QString json = keys("import - --overwrite --dry-run -w json", file).out;
        for (const QString& out : {text, json}) {
            VERIFY_CONTAINS(out, "xnewx");
            VERIFY_CONTAINS(out, "xoldx");
            QVERIFY(!out.contains("before") && !out.contains("after"));
        }
    }

    void doubtfulValuesAreWrittenOnlyOnRequest() {
        const QString path = m_server->folder() + "/doubts.json";
        std::ofstream(path.toStdString())
            << R"({"kvs":[{"key":"YQ==","value":"MQ==","certain":false},{"key":"Yg==","value":"Mg=="},)"
               R"({"key":"Yw==","deleted":true},{"key":"ZA==","value_unknown":true}]})";
        const QString out = keys("import " + path).out;
        for (const char* note : {"doubtful: \"a\"", "deleted: \"c\"", "unknown: \"d\"", "--include-uncertain"})
            VERIFY_CONTAINS(out, note);
        QVERIFY(m_server->values() == (KeyValues{{"b", "2"}}));
        VERIFY_CONTAINS(keys("import --include-uncertain " + path).out, "doubtful: \"a\"");
        QVERIFY(m_server->values() == (KeyValues{{"a", "1"}, {"b", "2"}}));
    }

    void aDoubtfulFileIsImportedOnlyByForce() {
        const QTemporaryDir folder;
        const QString path = folder.filePath("keys.json");
        const std::pair<const char*, const char*> cases[] = {
            {R"({"header":{},"kvs":[{"key":"YQ==","value":"MQ=="}],"more":true,"count":9})", "--limit"},
            {R"({"key":"a","value":"1"} {"header":{"incomplete":true}})", "was incomplete"},
            {R"({"kvs":[{"key":"YQ=="}]})", "--keys-only"},
            {R"({"kvs":[{"key":"YQ==","value":"blue"}]})", "look like plain text"},
            {R"({"key":"YQ==","value":"MQ=="})", "looks like Base64"}};
        for (const auto& [text, doubt] : cases) {
            std::ofstream(path.toStdString()) << text;
            const Output rejected = keys("import --overwrite " + path);
            QVERIFY(rejected.code != 0 && m_server->values().empty());
            for (const char* part : {doubt, "--force"}) VERIFY_CONTAINS(rejected.error, part);
            VERIFY_CONTAINS(keys("import --force " + path).out, doubt);
            QCOMPARE(m_server->values().size(), 1U);
            m_server->remove("");
        }
        std::ofstream(path.toStdString()) << R"({"kvs":[{"key":"YQ==","masked":true}]})";
        VERIFY_CONTAINS(keys("import --force " + path).error, "masked secret");

        std::ofstream(path.toStdString()) << control::keyFileLine("a", "1", 0) << control::keyFileLine("lock", "me", 7);
        VERIFY_CONTAINS(keys("import " + path).out, "--include-leased");
        QVERIFY(m_server->values() == (KeyValues{{"a", "1"}}));
        QCOMPARE(keys("import --include-leased " + path).code, 0);
        QCOMPARE(m_server->values().size(), 2U);
    }

    void aSuspiciousFileGetsANote() {
        const QTemporaryDir folder;
        const QString path = folder.filePath("keys.json");
        std::ofstream(path.toStdString()) << R"({"a":"1"} {"a":"2"})";
        VERIFY_CONTAINS(keys("import --dry-run " + path).out, "more than once");
        const QString binary = folder.filePath("snapshot.db");
        std::ofstream(binary.toStdString()) << std::string(16, '\0') << "\xed\xda\x0c\xed";
        VERIFY_CONTAINS(keys("import " + binary).error, "is an etcd database or snapshot");
    }

    void mistakesAreExplained() {
        m_server->put({{"a/x", "1"}});
        const std::tuple<const char*, int, const char*> cases[] = {
            {"copy a/ b/", 1, "add --prefix"},
            {"move a/ a/b/ --prefix", 2, "inside the source"},
            {"move a/x", 2, "two arguments"},
            {"copy a/x b -w table", 2, "-w json"},
            {"copy none b", 1, "does not exist\n"},
            {"import /nonexistent/keys.json", 1, "keys.json"},
            {"import - --user root", 2, "ETCDCTL_PASSWORD"},
            {"copy a/x b --user root:wrong", 1, "password"},
            {"copy a/ b --prefix --dry-run", 0, "so \"a/x\" becomes \"bx\""}};
        for (const auto& [line, code, text] : cases) {
            const Output run = keys(line);
            VERIFY_CONTAINS(run.out + run.error, text);
            QCOMPARE(run.code, code);
        }
        QCOMPARE(m_server->values().size(), 1U);
    }

    void readOnlyModeAllowsOnlyADryRun() {
        m_server->put({{"a", "1"}});
        qputenv(client::kReadOnlyVariable, "1");
        const Output dry = keys("move a b --dry-run"), real = keys("move a b");
        qunsetenv(client::kReadOnlyVariable);
        VERIFY_CONTAINS(dry.out, "Move  a -> b = \"1\"\n");
        QCOMPARE(real.code, 1);
        VERIFY_CONTAINS(real.error, client::kReadOnlyVariable);
        QVERIFY(m_server->values() == (KeyValues{{"a", "1"}}));
    }

    // The relay and the limit make the import take about a minute, unless it is interrupted.
    void ctrlCStillPrintsTheReport() {
        const PlanServer small(nodeForPlans(), {"--max-txn-ops=2"});
        const SlowRelay relay(small.port(), std::chrono::milliseconds(5));
        QProcess process;
        start(process, asRoot(relay.port()) + "import -", numberedKeys("a/", 5000));
        QVERIFY(e2e::waitUntil([&] { return !small.values().empty(); }));
        ::kill(static_cast<pid_t>(process.processId()), SIGINT);
        const Output run = finish(process);
        QCOMPARE(run.code, 1);
        VERIFY_CONTAINS(run.error, "stopped by the user\nYou can repeat the command");
        QCOMPARE(run.out.count("Not written  a/"), 5000 - std::ssize(small.values()));
    }

    void theClusterCommandsUseThePlanToo() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(1));
        QVERIFY(fixture.putSome("n1", 1));
        const auto local = [](const QString& line, const KeyValues& input = {}) {
            return ctl("--cluster=demo " + line, input);
        };
        QCOMPARE(local("keys import -", numberedKeys("a/", 3)).code, 0);
        const QString before = local("get a/ --prefix").out;
        const QString revision = QString::number(fixture.clientOf("n1")->range("a/")->header.revision);
        QCOMPARE(local("keys move a/00000 a/new").code, 0);
        QCOMPARE(local("put a/00001 changed").code, 0);
        const QString putBack = "cluster put-back a/* --revision " + revision;
        VERIFY_CONTAINS(local(putBack + " --unchanged-since " + revision).error, "nothing was written because a/00001");
        QCOMPARE(local(putBack).error, "");
        QCOMPARE(local("get a/ --prefix").out, before);

        const std::string file = m_server->folder().toStdString() + "/keys.json";
        std::ofstream(file) << control::keyFileLine("a/00000", "other", 0) << control::keyFileLine("b", "1", 0);
        std::ofstream(file, std::ios::app) << R"({"key":"a/doubtful","value":"1","certain":false})";
        const QString imported = local(QString("cluster import-keys ") + file.c_str()).out;
        for (const char* note : {"already exist: 1.", "File format: rows", "doubtful: \"a/doubtful\""})
            VERIFY_CONTAINS(imported, note);
        QCOMPARE(local("get a/ --prefix").out, before);
        QCOMPARE(local("get b").out, "b\n1\n");
    }

    void aLocalClusterIsTheDefaultAndMayBePaused() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(
            {.name = "demo", .nodes = 3, .pace = control::PacePreset::etcd, .tls = control::ClientTls::mutual}));
        QVERIFY(fixture.putSome("n1", 1));
        QCOMPARE(ctl("--cluster=demo keys import -", numberedKeys("a/", 300)).error, "");
        VERIFY_EMPTY(fixture.verify());
        VERIFY_OK(fixture.cluster->apply(control::StopClock{}));
        Output run = ctl("--cluster=demo keys move a/ b/ --prefix --dry-run");
        VERIFY_CONTAINS(run.out, "Target: local cluster demo at https://");
        VERIFY_CONTAINS(run.out, "Move  300 keys");
        run = ctl("--cluster=demo keys copy a/00000 a/00001 --dry-run");
        VERIFY_CONTAINS(run.out, "Skip: already exists  1 key");

        // The app's previews are serializable, so they also work without a quorum.
        VERIFY_OK(fixture.cluster->apply(control::RunClock{}));
        for (const char* node : {"n2", "n3"}) QCOMPARE(ctl(QString("--cluster=demo cluster kill ") + node).code, 0);
        QVERIFY(e2e::waitUntil([&] {
            const auto status = fixture.clientOf("n1")->status();
            return status && status->leader == 0;
        }));
        const std::string survivor = fixture.nodeOf("n1").clientUrl();
        const client::ClientOptions servers{
            {survivor, fixture.nodeOf("n2").clientUrl()}, 10'000, 2000, fixture.cluster->status().spec.credentials()};
        for (const int count : {5, 300}) {
            control::WritePlan plan = planOfValues(numberedKeys("a/", count));
            VERIFY_OK(control::compareWithCluster(plan, servers, true));
            QCOMPARE(totalsText(plan), QString("Skip: already the same %1").arg(count));
        }
    }
};

}  // namespace raftarium::test

using raftarium::test::TestCtlKeys;
RAFTARIUM_TEST_CLASS(TestCtlKeys)
#include "ctl_keys.moc"
