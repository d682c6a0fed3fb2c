// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how the app detects and parses what users type, paste or drop to open something.
#include "gui/app/content/cluster_opener.h"
#include "gui/app/opening/parse_addresses.h"
#include "gui/app/opening/target_chooser.h"
#include "gui/app/startup/options.h"
#include "gui/session/files/file_list.h"
#include "gui/session/models/api_endpoints.h"
#include "gui/workspaces/keys/source/retry_timer.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

class TestOpening : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        QVERIFY(m_folder.isValid());
        qputenv("XDG_DATA_HOME", m_folder.filePath("data").toUtf8());
    }
    void addresses_data();
    void addresses();
    void wrongAddressesAreNamed();
    void pathsAreKnownByWhatIsThere();
    void aPathIsListedWhileItIsTyped();
    void whatIsFoundIsHandedOn();
    void sizesAndCounts_data();
    void sizesAndCounts();
    void aNewCluster();
    void joining();
    void connectOptions();
    void remoteEndpointsOutlastAnElection();
    void retriesBackOff();
    void theTargetChooserReportsAFailedListing();
    void whatWasOpenedLately();

private:
    QString write(const QString& name, const QByteArray& bytes) const {
        const QString path = m_folder.filePath(name);
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? path : QString();
    }
    QTemporaryDir m_folder;
};

void TestOpening::addresses_data() {
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QString>("meant");
    QTest::newRow("as it stands") << "10.0.0.5:2379"
                                  << "10.0.0.5:2379";
    QTest::newRow("spaces") << "  10.0.0.5:2379 \n"
                            << "10.0.0.5:2379";
    QTest::newRow("a trailing slash") << "https://etcd.example:2379/"
                                      << "https://etcd.example:2379";
    QTest::newRow("no port") << "https://etcd.example"
                             << "https://etcd.example:2379";
    QTest::newRow("a name alone") << "etcd-0"
                                  << "etcd-0:2379";
    QTest::newRow("large letters") << "HTTP://Node:1"
                                   << "http://Node:1";
    QTest::newRow("several") << "a:1,b:2"
                             << "a:1|b:2";
    QTest::newRow("several, as people write them") << "http://a:1/ , https://b:2/;\nc:3,"
                                                   << "http://a:1|https://b:2|c:3";
    QTest::newRow("as etcdctl's setting") << "export ETCDCTL_ENDPOINTS=a:1,b:2"
                                          << "a:1|b:2";
    QTest::newRow("as its option") << "--endpoints=\"a:1\""
                                   << "a:1";
    QTest::newRow("IPv6") << "[::1]:2379"
                          << "[::1]:2379";
    QTest::newRow("IPv6 alone") << "::1"
                                << "[::1]:2379";
    QTest::newRow("in quotes") << "'http://a:1'"
                               << "http://a:1";
    QTest::newRow("Chinese commas") << "a:1，b:2"
                                    << "a:1|b:2";
}

void TestOpening::addresses() {
    QFETCH(QString, typed);
    const auto found = parseAddresses(typed);
    QVERIFY2(found.ok(), found.ok() ? "" : found.error().text.c_str());
    QStringList all;
    for (const std::string& one : *found) all << QString::fromStdString(one);
    QTEST(all.join(u'|'), "meant");
}

void TestOpening::wrongAddressesAreNamed() {
    for (const char* typed : {"", " , ", "a:99999", "ftp://a:1", "http://root:secret@a:1"}) {
        const auto found = parseAddresses(QString::fromLatin1(typed));
        QVERIFY2(!found.ok(), typed);
        QVERIFY(!found.error().text.empty() && found.error().text.find("secret") == std::string::npos);
    }
}

void TestOpening::pathsAreKnownByWhatIsThere() {
    const QString recording = write("lecture", "RAFTRACE and more");
    const QString snapshot = write("all.backup", QByteArray(16, '\0') + QByteArray::fromHex("edda0ced") + "rest");
    const QString other = write("notes.txt", "RAFT");
    const QString segment = write("etcd/member/wal/0000000000000000-0000000000000000.wal", QByteArray(64, '\0'));
    const QString spec = write("old/cluster.json", "{\"format\": \"raftarium-cluster\"}");
    QVERIFY(inspectPath(recording) == (PathInfo{PathKind::Recording, recording}));
    QVERIFY(inspectPath(snapshot) == (PathInfo{PathKind::Snapshot, snapshot}));
    QCOMPARE(inspectPath(other).kind, PathKind::Other);
    QVERIFY(inspectPath(segment) == (PathInfo{PathKind::Log, m_folder.filePath("etcd/member/wal")}));
    QCOMPARE(inspectPath(m_folder.filePath("etcd/")).kind, PathKind::Log);
    QVERIFY(inspectPath(spec) == (PathInfo{PathKind::Cluster, m_folder.filePath("old")}));
    QCOMPARE(inspectPath(m_folder.filePath("old")).kind, PathKind::Cluster);
    QCOMPARE(inspectPath(m_folder.path()).kind, PathKind::Folder);
    QCOMPARE(inspectPath(m_folder.filePath("none")).kind, PathKind::Missing);
    QCOMPARE(inspectPath({}).kind, PathKind::Missing);
    QCOMPARE(inspectPath("/dev/null").kind, PathKind::Other);
}

void TestOpening::aPathIsListedWhileItIsTyped() {
    FileList list;
    const auto names = [&] {
        QStringList all;
        for (const FileRow& row : list.listed()) all << row.name;
        return all;
    };
    list.setPath(m_folder.path() + "/");
    QTRY_VERIFY(list.known());
    QCOMPARE(names(), QStringList({"etcd", "old", "all.backup", "lecture"}));  // folders first; other files are hidden
    QCOMPARE(list.others(), 1);
    QCOMPARE(list.kind(), PathKind::Folder);
    list.setPath(m_folder.path() + "/LE");
    QTRY_COMPARE(names(), QStringList{"lecture"});
    list.setAll(true);
    list.setPath(m_folder.path());
    QTRY_COMPARE(names().size(), 5);
    list.setPath(QStringLiteral("\"file://%1/lecture\" ").arg(m_folder.path()));
    QTRY_COMPARE(list.kind(), PathKind::Recording);
}

void TestOpening::whatIsFoundIsHandedOn() {
    ClusterOpener opener;
    QList<OpenTarget> targets;
    connect(&opener, &ClusterOpener::requested, this, [&](const OpenTarget& target) { targets << target; });
    QSignalSpy unknown(&opener, &ClusterOpener::unknownFound);
    opener.openPath("file://" + m_folder.filePath("lecture"));
    QTRY_VERIFY(targets.size() == 1 && std::holds_alternative<RecordingTarget>(targets.back()));
    opener.openPath(m_folder.filePath("etcd"));
    QTRY_VERIFY(targets.size() == 2 && std::holds_alternative<FilesTarget>(targets.back()));
    opener.openPath(m_folder.filePath("all.backup"));
    QTRY_VERIFY(targets.size() == 3 && std::holds_alternative<FilesTarget>(targets.back()));
    opener.openPath(m_folder.filePath("old"));
    QTRY_VERIFY(targets.size() == 4 && std::holds_alternative<CopyTarget>(targets.back()));
    write("data/raftarium/clusters/demo/cluster.json", "{}");
    opener.openPath(m_folder.filePath("data/raftarium/clusters/demo"));
    QTRY_VERIFY(targets.size() == 5 && std::holds_alternative<OpenRequest>(targets.back()));
    QCOMPARE(std::get<OpenRequest>(targets.back()).name, "demo");
    QVERIFY(opener.error().isEmpty());
    opener.openPath(m_folder.filePath("notes.txt"));
    QTRY_COMPARE(unknown.count(), 1);
    QVERIFY(opener.error().contains("notes.txt"));
}

void TestOpening::sizesAndCounts_data() {
    QTest::addColumn<QString>("typed");
    QTest::addColumn<qint64>("size");
    QTest::newRow("none") << " " << qint64{0};
    QTest::newRow("bytes") << "67108864" << qint64{64} * 1024 * 1024;
    QTest::newRow("MB") << "64 MB" << qint64{64} * 1024 * 1024;
    QTest::newRow("m") << "64m" << qint64{64} * 1024 * 1024;
    QTest::newRow("GiB") << "1.5 GiB" << qint64{3} * 512 * 1024 * 1024;
    QTest::newRow("a comma") << "1,5G" << qint64{3} * 512 * 1024 * 1024;
    QTest::newRow("no size") << "a lot" << qint64{-1};
}

void TestOpening::sizesAndCounts() {
    QFETCH(QString, typed);
    QTEST(qint64(parseSizeInput(typed).value_or(-1)), "size");
    QCOMPARE(parseCountInput("100,000"), std::optional<std::int64_t>(100'000));
    QCOMPARE(parseCountInput("10 000"), std::optional<std::int64_t>(10'000));
    QVERIFY(!parseCountInput("ten"));
}

void TestOpening::aNewCluster() {
    NewClusterForm form;
    form.suggestName();
    QCOMPARE(form.property("name").toString(), QStringLiteral("demo-2"));  // demo is there
    QCOMPARE(form.command(), QStringLiteral("raftariumctl cluster start demo-2 --nodes 5 --pace classroom"));
    form.setProperty("nodes", 3);
    form.setProperty("tls", 2);
    form.setProperty("quota", "64 MB");
    QCOMPARE(form.command(),
             QStringLiteral("raftariumctl cluster start demo-2 --nodes 3 --pace classroom --client-cert-auth "
                            "--quota-backend-bytes 67108864"));
    form.setProperty("quota", "much");
    QVERIFY(form.validationError().contains("much") && form.command().isEmpty());
    form.setProperty("quota", "");
    form.setProperty("name", "Demo 2");
    QVERIFY(!form.validationError().isEmpty());
    form.setProperty("name", "demo");
    QVERIFY(form.validationError().contains("demo"));
    form.setProperty("name", "lab");
    form.setProperty("snapshot", m_folder.filePath("none"));
    QVERIFY(form.validationError().contains("none"));
    form.setProperty("snapshot", "");
    form.suggestName();  // what was typed stays
    QCOMPARE(form.property("name").toString(), QStringLiteral("lab"));
}

void TestOpening::joining() {
    RemoteForm form;
    QVERIFY(!form.validationError().isEmpty());
    form.setProperty("address", " http://10.0.0.5:2379/, 10.0.0.6 ");
    QVERIFY2(form.validationError().isEmpty(), qPrintable(form.validationError()));
    QCOMPARE(form.joinRequests().size(), std::size_t{2});
    QCOMPARE(form.joinRequests()[1].url, std::string("10.0.0.6:2379"));
    form.setProperty("user", " root ");
    form.setProperty("password", " secret ");
    QCOMPARE(form.joinRequests()[0].credentials.user, std::string("root"));
    QCOMPARE(form.joinRequests()[0].credentials.password, std::string(" secret "));
    form.setProperty("keyPrefix", "/app/");
    QCOMPARE(form.command(), "raftarium --connect http://10.0.0.5:2379,10.0.0.6:2379 --user root --prefix /app/");
    form.setProperty("joins", true);
    QCOMPARE(form.command(), "raftarium --join http://10.0.0.5:2379,10.0.0.6:2379 --user root");
    form.setProperty("ca", m_folder.filePath("ca.crt"));
    QVERIFY(form.validationError().contains("ca.crt"));
    form.setProperty("ca", write("my ca.crt", "-----BEGIN CERTIFICATE-----"));
    QVERIFY(form.validationError().isEmpty());
    QVERIFY(form.command().contains("--cacert '"));
    form.setProperty("certificate", m_folder.filePath("my ca.crt"));
    QVERIFY(!form.validationError().isEmpty());  // its key is missing
    const RecentItem thing = form.item();
    QVERIFY(!thing.key().contains("secret"));
    RemoteForm again;
    again.fill(thing);
    QCOMPARE(again.property("user").toString(), QStringLiteral("root"));
    QVERIFY(again.needsPassword() && again.joins());
    again.fill(*RecentItem::of("address 10.0.0.5\t\t\t\t"));  // from an older settings file
    QVERIFY(again.validationError().isEmpty() && !again.joins());
}

void TestOpening::connectOptions() {
    const auto parse = [](const QString& line) { return parseOptions(("raftarium " + line).split(' ')); };
    qunsetenv("ETCDCTL_USER");
    qputenv("ETCDCTL_PASSWORD", "inherited");
    const auto options = parse("--connect ::1,http://b/ --connect c:1 --prefix /app/ --workspace keys");
    QVERIFY(options.ok());
    QVERIFY(options->remote.connect == std::vector<std::string>({"[::1]:2379", "http://b:2379", "c:1"}));
    QVERIFY(options->remote.credentials.keyPrefix == "/app/" && options->remote.credentials.password.empty());
    QCOMPARE(parse("--connect a --user ada")->remote.credentials.password, "inherited");
    QCOMPARE(parse("--connect a --user ada:x:y")->remote.credentials.password, "x:y");
    QCOMPARE(parse("--join a --user a:b --password c")->remote.credentials.user, "a:b");
    qunsetenv("ETCDCTL_PASSWORD");
    for (const char* name : {"ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY"}) qputenv(name, name);
    const auto inherited = parse("--connect a"), overridden = parse("--connect a --cacert own");
    for (const char* name : {"ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY"}) qunsetenv(name);
    QCOMPARE(inherited->remote.credentials.caFile, "ETCDCTL_CACERT");
    QCOMPARE(inherited->remote.credentials.certFile, "ETCDCTL_CERT");
    QCOMPARE(overridden->remote.credentials.keyFile, "ETCDCTL_KEY");
    QCOMPARE(overridden->remote.credentials.caFile, "own");
    for (const char* line : {"--connect=", "--prefix /app/", "--connect a --join a", "--connect a --lesson 1",
                             "--connect a, b", "--connect a --cert c", "--connect a --password p"})
        QVERIFY2(!parse(line).ok(), line);
}

void TestOpening::remoteEndpointsOutlastAnElection() {
    std::vector<Roster::Endpoint> members;
    observe::ClusterState live;
    for (const char* address : {"a", "b", "c", ""}) {
        const observe::NodeId id = members.size() + 1;
        members.push_back({id, address, address, {}, {}, control::EngineKind::foreign});
        live.nodes[id].process = observe::ProcessState::running;
        live.nodes[id].leader = live.leader = 2;
    }
    QCOMPARE(apiEndpoints(members, live, {"a", "b", "c"}), QStringList({"a", "b", "c"}));
    live.nodes[1].process = observe::ProcessState::unreachable;
    QCOMPARE(apiEndpoints(members, live, {"a", "b", "c"}), QStringList({"b", "c"}));
    live.nodes[1].process = observe::ProcessState::running;
    QCOMPARE(apiEndpoints(members, live, {"b", "c"}), QStringList({"b", "c", "a"}));
    live.nodes[2].leader = 0;
    QCOMPARE(apiEndpoints(members, live, {"b", "c", "a"}).front(), "b");
    live.revision = live.nodes[1].revision = live.nodes[3].revision = 9;  // b is partitioned and falls behind
    QCOMPARE(apiEndpoints(members, live, {"b", "c", "a"}), QStringList({"c", "a", "b"}));
}

void TestOpening::theTargetChooserReportsAFailedListing() {
    const auto restore = qScopeGuard([home = qgetenv("HOME"), dataHome = qgetenv("XDG_DATA_HOME")] {
        qputenv("HOME", home);
        qputenv("XDG_DATA_HOME", dataHome);
    });
    qunsetenv("HOME");
    qunsetenv("XDG_DATA_HOME");
    if (control::listClusters().ok()) QSKIP("this computer has a cluster directory in /.local/share");
    TargetChooser chooser;
    chooser.begin(nullptr, {});
    QTRY_VERIFY_WITH_TIMEOUT(chooser.error().contains(QLatin1String("HOME is not set")), 90'000);
}

void TestOpening::retriesBackOff() {
    RetryTimer timer;
    for (const int seconds : {1, 2, 4, 8, 16, 30, 30}) {
        timer.schedule();
        QCOMPARE(timer.interval(), seconds * 1000);
        timer.stop();
    }
    timer.reset();
    timer.schedule();
    QCOMPARE(timer.interval(), 1000);
}

void TestOpening::whatWasOpenedLately() {
    QStringList stored{"cluster demo", "nonsense", "log /var/lib/etcd/member/wal"};
    stored = withRecentItem(stored, {PathKind::Recording, "/home/ada/my lecture.raftrace", {}});
    stored = withRecentItem(stored, {PathKind::Cluster, "demo", {}});
    const std::vector<RecentItem> things = recentItems(stored);
    QCOMPARE(things.size(), std::size_t{3});
    QCOMPARE(things[0].title(), QStringLiteral("demo"));
    QCOMPARE(things[1].title(), QStringLiteral("my lecture"));
    QCOMPARE(things[2].title(), QStringLiteral("etcd/member/wal"));
    QCOMPARE(things[2].kind, PathKind::Log);

    const QStringList addresses{"address http://10.0.0.5:2379", "address 10.0.0.5:2379"};
    QCOMPARE(recentItems(addresses).size(), std::size_t{1});
    QCOMPARE(recentItems(addresses).front().title(), QStringLiteral("10.0.0.5:2379"));
    QCOMPARE(withRecentItem(addresses, {PathKind::Address, "10.0.0.5:2379", {}}).size(), 1);
}

RAFTARIUM_TEST_CLASS(TestOpening)
#include "test_opening.moc"
