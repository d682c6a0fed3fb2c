// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that, by default, no damaged value is trusted, no listing has a secret, and no other user is
// served.
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/history/revision_doubts.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "tests/control/plan/plan_test.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/paths.h"

#include <QProcess>

#include <filesystem>
#include <format>
#include <fstream>
#include <random>
#include <set>
#include <unistd.h>

namespace raftarium::test {

class TestSafeDefaults : public PlanTest {
    Q_OBJECT

    struct Output {
        int code = -1;
        QByteArray text;
    };
    static Output ctl(const QStringList& arguments) {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(buildPath("bin/raftariumctl"), arguments);
        process.waitForFinished(e2e::kWithinMs);
        return {process.exitCode(), process.readAll()};
    }

    static QByteArrayList encodingsOfSecrets() {
        QByteArrayList encodings;
        for (const QByteArray& secret : QByteArrayList{"PLANTED", "$2a$04$", "JDJhJDA0J"}) {
            encodings << secret << secret.toHex();
            for (int skipped = 0; skipped < 3; ++skipped) encodings << secret.mid(skipped).toBase64().left(5);
        }
        return encodings;
    }

    static control::CreateOptions optionsOfRow() {
        control::CreateOptions options{.name = "demo", .nodes = 1, .pace = control::PacePreset::etcd};
        if (program() == nodeForPlans()) return options;
        options.engine = control::EngineKind::etcd;
        options.etcdProgram = program().toStdString();
        return options;
    }

    // Returns a copy whose database has all writes so far.
    static std::string copyCommitted(const PlanServer& source, const QString& name) {
        const std::string path = (source.folder() + "/" + name).toStdString();
        const bool isCommitted = e2e::waitUntil([&] {
            std::filesystem::remove_all(path);
            source.copyDataDirectory(path);
            const auto store = inspect::OfflineStore::open(path);
            return store && (*store)->info().databaseRevision == source.revision();
        });
        return isCommitted ? path : std::string();
    }

    static std::vector<std::pair<std::string, std::streamoff>> usedBytesOf(const std::string& member) {
        const inspect::MemberFiles files = inspect::findMemberFiles(member).value();
        std::vector<std::pair<std::string, std::streamoff>> places;
        for (const std::string& path :
             {files.database, files.walDirectory + "/0000000000000000-0000000000000000.wal"}) {
            std::string start(1 << 20, '\0');
            std::ifstream(path, std::ios::binary).read(start.data(), std::ssize(start));
            for (std::size_t at = 0; at < start.size(); ++at)
                if (start[at] != 0) places.emplace_back(path, at);
        }
        return places;
    }

    static void flip(const std::pair<std::string, std::streamoff>& place, int bits) {
        std::fstream file(place.first, std::ios::binary | std::ios::in | std::ios::out);
        const int byte = file.seekg(place.second).get();
        file.seekp(place.second).put(static_cast<char>(byte ^ bits));
    }

    // Returns the keys that have a wrong state and no doubt. `doubtful` gets the keys that have one.
    static QString unmarkedErrors(const inspect::OfflineStore& store, std::int64_t revision, KeyValues expected,
                                  std::set<std::string>& doubtful) {
        inspect::RangeQuery query = inspect::RangeQuery::allKeys();
        query.revision = revision;
        const auto page = store.range(query);
        if (!page || !inspect::visitDoubtsAt(store, query, [&](const auto& doubt) { doubtful.insert(doubt.key); }))
            return {};
        QString wrong;
        for (const inspect::KeyVersion& version : page->versions) {
            const auto known = expected.extract(version.key);
            if ((!known || known.mapped() != version.value) && !doubtful.contains(version.key))
                wrong += " " + QString::fromStdString(version.key);
        }
        for (const auto& [key, value] : expected)
            if (!doubtful.contains(key)) wrong += " " + QString::fromStdString(key);
        return wrong;
    }

private slots:
    void initTestCase_data() { addServerRows(); }
    void init() { RAFTARIUM_SKIP_WITHOUT(!program().isEmpty(), "needs etcd 3.5"); }

    void aFlippedByteIsNeverTrusted() {
        const PlanServer source(program());
        std::map<std::int64_t, KeyValues> truth;
        std::vector<std::string> members;
        for (int round = 0; round < 2; ++round) {
            for (int i = 0; i < 25; ++i)
                source.put({{"key/" + std::to_string(i % 20), std::format("value {} of round {}", i, round)}});
            source.remove("key/" + std::to_string(round + 5));
            truth[source.revision()] = source.values();
            members.push_back(copyCommitted(source, QString::number(round)));
            QVERIFY(!members.back().empty());
        }
        // The first copy keeps its older database, so only its WAL has the last writes.
        std::filesystem::copy(
            members[1] + "/member/wal", members[0] + "/member/wal",
            std::filesystem::copy_options::overwrite_existing | std::filesystem::copy_options::recursive);
        const std::array places{usedBytesOf(members[0]), usedBytesOf(members[1])};
        int contradicted = 0;
        for (unsigned seed = 0; seed < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 2000U : 200U); ++seed) {
            std::mt19937 random(seed);
            const auto& place = places[seed % 2][random() % places[seed % 2].size()];
            const int bits = 1 << (random() % 8);
            flip(place, bits);
            const auto undo = qScopeGuard([&] { flip(place, bits); });
            const auto store = inspect::OfflineStore::load(members[seed % 2]);
            if (!store || !inspect::storeDoubts((*store)->info()).empty()) continue;  // nothing is written from it
            std::set<std::string> doubtful;
            std::set<std::string> doubtfulNow;
            const QString wrong = unmarkedErrors(**store, 0, truth.rbegin()->second, doubtfulNow) +
                                  unmarkedErrors(**store, truth.begin()->first, truth.begin()->second, doubtful);
            QVERIFY2(
                wrong.isEmpty(),
                qPrintable(QString("seed %1, %2 at %3:").arg(seed).arg(place.first.c_str()).arg(place.second) + wrong));
            contradicted += doubtful.empty() ? 0 : 1;
        }
        QVERIFY(contradicted > 0);
    }

    void aValueThatTheWalRefutesReachesNoCluster() {
        const PlanServer source(program());
        source.put({{"app/db", "port=5432"}, {"app/other", "1"}});
        const std::string copy = copyCommitted(source, "copy");
        const std::string database = inspect::findMemberFiles(copy).value().database;
        QFile file(database.c_str());
        QVERIFY(file.open(QIODevice::ReadWrite));
        const QByteArray rotten = file.readAll().replace("port=5432", "port=5433");
        QVERIFY(file.seek(0) && file.write(rotten) > 0 && file.flush());

        const Output listed = ctl({"db", "get", copy.c_str(), "app/", "--prefix"});
        VERIFY_CONTAINS(listed.text, "Doubtful: app/db could also be \"port=5432\"");
        QVERIFY(!listed.text.contains("Doubtful: app/other"));
        const QString snapshot = source.folder() + "/out.db";
        VERIFY_CONTAINS(ctl({"db", "export", copy.c_str(), snapshot}).text, "add --force");
        QVERIFY(!QFile::exists(snapshot));
        QCOMPARE(ctl({"db", "export", copy.c_str(), snapshot, "--force"}).code, 0);
        VERIFY_CONTAINS(ctl({"db", "export", copy.c_str(), snapshot + "2", "--database=readable"}).text, "add --force");
        // No other file covers a bare database.
        QVERIFY(!ctl({"db", "get", snapshot, "app/db"}).text.contains("Doubtful"));
    }

    void listingsMaskSecrets() {
        const PlanServer source(program());
        const auto secretOf = [](const char* data) {
            return std::format(R"({{"apiVersion":"v1","kind":"Secret","data":{{"password":"{}"}}}})", data);
        };
        const QStringList keys{"/registry/secrets/a/json", "/custom/secrets/a/json", "/registry/secrets/a/damaged"};
        for (const char* data : {"PLANTEDfirst", "PLANTEDagain"})
            source.put({{keys[0].toStdString(), secretOf(data)},
                        {keys[1].toStdString(), secretOf(data)},
                        {keys[2].toStdString(), data}});
        source.put({{"app/secrets/list", "ordinary"}});
        const QString copy = copyCommitted(source, "copy").c_str();

        QList<QStringList> listings{
            {"wal", "dump", copy}, {"db", "dump", copy}, {"db", "changes", copy, "--from=2", "--diff"}};
        for (const QString& key : keys)
            listings << QStringList{"db", "history", copy, key}
                     << QStringList{"db", "history", copy, key, "--from-wal", "--decode"};
        for (const QStringList& listing : listings)
            VERIFY_CONTAINS(ctl(listing + QStringList{"--show-secrets"}).text, "PLANTED");
        VERIFY_CONTAINS(ctl({"db", "dump", copy}).text, "ordinary");
        VERIFY_CONTAINS(ctl({"db", "get", copy, keys[0]}).text, "PLANTED");
        listings << QStringList{"wal", "dump", copy, "--raw"} << QStringList{"wal", "dump", copy, "--summary"}
                 << QStringList{"postmortem", copy};
        for (const QStringList& listing : listings) {
            for (const QStringList& format : {QStringList(), QStringList{"-w", "json"}}) {
                const Output output = ctl(listing + format);
                QCOMPARE(output.code, 0);
                for (const QByteArray& secret : encodingsOfSecrets())
                    QVERIFY2(!output.text.contains(secret),
                             qPrintable(listing.join(' ') + " has " + secret + " in " + output.text));
            }
        }
    }

    void aDamagedEntryIsMasked() {
        const PlanServer source(program());
        VERIFY_OK(source.etcd().put("/registry/secrets/a/b", "PLANTED"));
        source.put({{"later", "1"}});
        const std::string copy = copyCommitted(source, "copy");
        QFile wal(
            (inspect::findMemberFiles(copy).value().walDirectory + "/0000000000000000-0000000000000000.wal").c_str());
        QVERIFY(wal.open(QIODevice::ReadWrite));
        const QByteArray damaged = wal.read(1 << 20).replace("/secrets/", "/secretz/");
        QVERIFY(wal.seek(0) && wal.write(damaged) > 0 && wal.flush());
        for (const char* form : {"--raw", "--summary", "--write-out=json"}) {
            const QByteArray text = ctl({"wal", "dump", copy.c_str(), form}).text;
            QVERIFY2(!text.contains("PLANTED") && !text.contains(QByteArray("PLANTED").toHex()), text);
            VERIFY_CONTAINS(ctl({"wal", "dump", copy.c_str(), form, "--show-secrets"}).text, "PLANTED");
        }
    }

    void aRecordingHasNoSecretAndReplacesNoOtherFile() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(optionsOfRow()));
        const QTemporaryDir folder;
        const QString recording = folder.filePath("run.raftrace"), snapshot = folder.filePath("backup.db");
        QProcess recorder;
        recorder.start(buildPath("bin/raftariumctl"), {"--cluster=demo", "trace", "record", recording});
        const auto isRecorded = [&](const QString& value) {
            return e2e::waitUntil([&] {
                ctl({"--cluster=demo", "put", "ordinary", value});
                return ctl({"trace", "dump", recording}).text.contains(value.toUtf8());
            });
        };
        QVERIFY(isRecorded("firstValue"));
        for (const char* line : {"put /registry/secrets/a/put PLANTED", "get --prefix /registry/",
                                 "cluster edit none /registry/secrets/a/edit PLANTED", "user add alice:PLANTED"})
            QCOMPARE(ctl(QString(line).split(' ') << "--cluster=demo").code, 0);
        QVERIFY(isRecorded("lastValue"));
        recorder.terminate();
        QVERIFY(recorder.waitForFinished(e2e::kWithinMs));
        const QByteArray dump = ctl({"trace", "dump", recording, "-w", "json"}).text;
        VERIFY_CONTAINS(dump, "/registry/secrets/a/edit");
        for (const QByteArray& secret : encodingsOfSecrets()) QVERIFY2(!dump.contains(secret), secret);

        QCOMPARE(ctl({"--cluster=demo", "snapshot", "save", snapshot}).code, 0);
        for (const QStringList& slip : {QStringList{"--cluster=demo", "trace", "record", snapshot, "--for=1ms"},
                                        QStringList{"trace", "lesson", "election", snapshot},
                                        QStringList{"trace", "page", recording, "-o", recording},
                                        QStringList{"exercise", "grade", recording, "--csv", snapshot}})
            VERIFY_CONTAINS(ctl(slip).text, "Choose another name");
    }

    void anOpenEtcdClusterRestoresOnlyItsOwnBackup() {
        const PlanServer production(program());
        const QString foreign = production.folder() + "/foreign.db", own = production.folder() + "/own.db";
        QCOMPARE(ctl({"db", "export", copyCommitted(production, "copy").c_str(), foreign}).code, 0);
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(optionsOfRow()));
        QVERIFY(fixture.putSome("n1", 1));
        QCOMPARE(ctl({"--cluster=demo", "snapshot", "save", own}).code, 0);
        VERIFY_OK(fixture.cluster->apply(control::KillNode{"n1"}));
        QVERIFY(e2e::waitUntil([&] { return ctl({"--cluster=demo", "cluster", "restore", own}).code == 0; }));
        const Output restored = ctl({"--cluster=demo", "cluster", "restore", foreign});
        QCOMPARE(restored.code == 0, program() == nodeForPlans());
        QCOMPARE(restored.text.contains("--client-cert-auth"), program() != nodeForPlans());
    }

    void aLocalClusterServesOnlyItsOwner() {
        if (::geteuid() != 0) QSKIP("only root can act as another user");
        const auto versionAt = [](int port, uid_t user) {
            QProcess process;
            process.setChildProcessModifier([user] {
                if (::setuid(user) != 0) ::_exit(1);
            });
            process.start(
                "bash",
                {"-c", QString(R"(exec 3<>/dev/tcp/127.0.0.1/%1; printf 'GET /version HTTP/1.0\r\n\r\n' >&3; cat <&3)")
                           .arg(port)});
            process.waitForFinished(e2e::kWithinMs);
            return process.readAllStandardOutput();
        };
        constexpr uid_t kNobody = 65534;
        const auto unset = qScopeGuard([] { qunsetenv("RAFTARIUM_ALLOW_OTHER_USERS"); });
        const bool isOpen = program() == nodeForPlans();  // each row tries one setting
        if (isOpen) qputenv("RAFTARIUM_ALLOW_OTHER_USERS", "1");
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(1));
        QVERIFY(fixture.putSome("n1", 1));
        const control::NodeSpec node = fixture.nodeOf("n1");
        for (const int port : {node.clientPort, node.peerPort}) {
            VERIFY_CONTAINS(versionAt(port, 0), "etcdserver");
            QCOMPARE(versionAt(port, kNobody).contains("etcdserver"), isOpen);
        }
    }
};

}  // namespace raftarium::test

using raftarium::test::TestSafeDefaults;
RAFTARIUM_TEST_CLASS(TestSafeDefaults)
#include "test_safe_defaults.moc"
