// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/rng.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/controller.h"
#include "cluster/control/engine.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/node_command.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <tuple>

using namespace raftarium;
using namespace raftarium::control;

namespace {

const char* kGood = R"({"format":"raftarium-cluster","formatVersion":1,"name":"demo","token":"t","pace":"paper",
    "timing":{"heartbeatMs":50,"electionMs":150,"linkDelayMs":0},"preVote":true,"checkQuorum":false,
    "nodes":[{"name":"n1","id":"a1","clientPort":20001,"peerPort":20002},
             {"name":"n2","id":"a2","clientPort":20003,"peerPort":20004}]})";

}  // namespace

class TestControlSpec : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_directory->filePath("data").toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory->path().toUtf8());
    }

    // What /bin/sh makes of a word is the bytes it was made of.
    void shellWords() {
        base::Rng rng(3);
        static constexpr std::string_view kUsual = "ab-'\"\\$`!%*~ \n\t;#&|<>(){}[]=";
        for (int batch = 0; batch < 40; ++batch) {
            std::string script = "printf '%s\\n//\\n'";
            QByteArray expected;
            for (int i = 0; i < 50; ++i) {
                std::string word;
                for (std::uint64_t left = rng.below(9); left > 0; --left) {
                    if (rng.chance(0.3))
                        word += static_cast<char>(1 + rng.below(255));
                    else
                        word += rng.chance(0.1) ? std::string("键") : std::string(1, kUsual[rng.below(kUsual.size())]);
                }
                script += " " + shellWord(word);
                expected += QByteArray::fromStdString(word) + "\n//\n";
            }
            QTemporaryFile file;
            QVERIFY(file.open());
            file.write(script.data(), static_cast<qint64>(script.size()));
            file.close();
            QProcess shell;
            shell.start(QStringLiteral("/bin/sh"), {file.fileName()});
            QVERIFY(shell.waitForFinished());
            QCOMPARE(shell.readAllStandardError(), QByteArray());
            QCOMPARE(shell.readAllStandardOutput(), expected);
        }
        QCOMPARE(shellWord("n1"), std::string("n1"));
        QCOMPARE(shellWord(""), std::string("''"));
        QCOMPARE(shellWord("*"), std::string("'*'"));
        QCOMPARE(shellWord("two words"), std::string("'two words'"));
        QCOMPARE(shellWord("\x03"), std::string("\"$(printf '\\003')\""));
        QCOMPARE(shellWord("\x80\xff"), std::string("\"$(printf '\\200\\377')\""));
        // No control characters: a terminal would take them for its own.
        for (char c = 1; c < ' '; ++c)
            if (c != '\n') QVERIFY(shellWord(std::string(1, c)).find(c) == std::string::npos);
    }

    void roundTrip() {
        const auto spec = decodeSpec(kGood, "/somewhere/demo");
        QVERIFY2(spec.ok(), spec ? "" : spec.error().text.c_str());
        QCOMPARE(spec->name, std::string("demo"));
        QCOMPARE(spec->pace, PacePreset::paper);
        QVERIFY(spec->timing == paceOf(PacePreset::paper));
        QVERIFY(spec->preVote);
        QVERIFY(!spec->checkQuorum);
        QCOMPARE(spec->nodes.size(), std::size_t{2});
        QCOMPARE(spec->nodes[1].id, std::uint64_t{0xa2});
        QCOMPARE(spec->nodes[1].dataDir, std::string("/somewhere/demo/n2"));
        QCOMPARE(spec->nodes[1].clientUrl(), std::string("http://127.0.0.1:20003"));
        const auto again = decodeSpec(encodeSpec(*spec), "/somewhere/demo");
        QVERIFY(again.ok());
        QCOMPARE(encodeSpec(*again), encodeSpec(*spec));
    }

    void tlsIsKept() {
        auto spec = decodeSpec(kGood, "/somewhere/demo");
        QVERIFY(spec.ok());
        QVERIFY(spec->tls == ClientTls::off && !spec->credentials().given());
        QVERIFY(encodeSpec(*spec).find("\"formatVersion\": 6,") != std::string::npos);
        QVERIFY(encodeSpec(*spec).find("tls") == std::string::npos);
        for (const ClientTls tls : {ClientTls::server, ClientTls::mutual}) {
            spec->tls = tls;
            const std::string text = encodeSpec(*spec);
            QVERIFY2(text.find("\"formatVersion\": 6,") != std::string::npos, text.c_str());
            const auto again = decodeSpec(text, "/moved/demo");
            QVERIFY2(again.ok(), again ? "" : again.error().text.c_str());
            QVERIFY(again->tls == tls);
            QCOMPARE(again->nodes[1].clientUrl(), std::string("https://127.0.0.1:20003"));
            QCOMPARE(again->nodes[1].peerUrl(), std::string("http://127.0.0.1:20004"));
            const client::Credentials credentials = again->credentials();
            QCOMPARE(credentials.caFile, std::string("/moved/demo/tls/ca.crt"));
            const bool mutual = tls == ClientTls::mutual;
            QCOMPARE(credentials.certFile, std::string(mutual ? "/moved/demo/tls/client.crt" : ""));
            QCOMPARE(credentials.keyFile, std::string(mutual ? "/moved/demo/tls/client.key" : ""));
            QCOMPARE(encodeSpec(*again), text);
        }
    }

    void snapshotCount() {
        auto spec = decodeSpec(kGood, "/somewhere/demo");
        QVERIFY(spec.ok());
        const auto flags = [&](EngineKind kind) {
            int found = 0;
            for (const std::string& word : engineOf(kind).arguments(*spec, spec->nodes[0]))
                found += word == "--snapshot-count=10" || word == "--snapshot-catchup-entries=10";
            return found;
        };
        QCOMPARE(flags(EngineKind::raftarium), 0);
        spec->snapshotCount = 10;
        const std::string text = encodeSpec(*spec);
        const auto again = decodeSpec(text, "/somewhere/demo");
        QVERIFY(again.ok());
        QCOMPARE(again->snapshotCount, std::int64_t{10});
        QCOMPARE(flags(EngineKind::raftarium), 2);
        QCOMPARE(flags(EngineKind::etcd), 1);  // etcd 3.4 does not know the other
        std::string bad = text;
        bad.replace(bad.find("\"snapshotCount\": 10"), 19, "\"snapshotCount\": -1");
        QVERIFY(decodeSpec(bad, "/somewhere/demo").error().text.find("snapshotCount") != std::string::npos);
    }

    void copiesKnowWhereTheirMembersAre() {
        auto spec = decodeSpec(kGood, "/somewhere/demo");
        QVERIFY(spec.ok());
        spec->instance = "demo-2-7";
        spec->copiedFrom = "demo";
        spec->nodes[0].knownPeerPort = 12345;
        const std::string text = encodeSpec(*spec);
        QVERIFY2(text.find("\"formatVersion\": 6,") != std::string::npos, text.c_str());
        const auto again = decodeSpec(text, "/somewhere/demo");
        QVERIFY2(again.ok(), again ? "" : again.error().text.c_str());
        QCOMPARE(again->nodes[0].knownPeerUrl(), std::string("http://127.0.0.1:12345"));
        QCOMPARE(again->nodes[1].knownPeerUrl(), again->nodes[1].peerUrl());
        QCOMPARE(encodeSpec(*again), text);
    }

    // Of the members that others run only URLs are known; ours has a peer URL that they were told.
    void clustersOfOthers() {
        // '@' stands for https://, which moc takes for a comment in such a text.
        static constexpr const char* kText =
            R"({"format":"raftarium-cluster","formatVersion":4,"name":"at-x","token":"t",
            "pace":"etcd","timing":{"heartbeatMs":100,"electionMs":1000,"linkDelayMs":0},"preVote":true,"checkQuorum":true,
            "peerTls":true,"joined":{"clusterId":"c1","url":"@10.0.0.1:2379","caFile":"/ca","certFile":"/c","keyFile":"/k","skipVerify":false,
                                     "peerCaFile":"/pca","peerCertFile":"/pc","peerKeyFile":"/pk"},
            "nodes":[{"name":"raftarium","id":"a1","clientPort":20001,"peerPort":20002,"peerUrls":["@10.0.0.9:20002"],
                      "listenPeerUrl":"@0.0.0.0:20002"},
                     {"name":"etcd-0.example","id":"a2","engine":"foreign","peerUrls":["@10.0.0.1:2380","@10.0.0.1:2390"],
                      "clientUrls":["@10.0.0.1:2379"]}]})";
        const auto read = [](QString text) {
            return decodeSpec(text.replace("@", "https://").toStdString(), "/somewhere/at-x");
        };
        const QString good = QString::fromLatin1(kText);
        const auto spec = read(good);
        QVERIFY2(spec.ok(), spec ? "" : spec.error().text.c_str());
        QCOMPARE(encodeSpec(*decodeSpec(encodeSpec(*spec), "/somewhere/at-x")), encodeSpec(*spec));
        const NodeSpec &ours = spec->nodes[0], &theirs = spec->nodes[1];
        QCOMPARE(ours.clientUrl(), std::string());  // only the supervisor gives it a private socket
        QCOMPARE(ours.peerUrl(), std::string("https://0.0.0.0:20002"));
        QCOMPARE(ours.knownPeerUrl(), std::string("https://10.0.0.9:20002"));
        QCOMPARE(theirs.clientUrl(), std::string("https://10.0.0.1:2379"));
        QCOMPARE(spec->credentials().certFile, std::string("/c"));
        QCOMPARE(spec->joined->url, std::string("https://10.0.0.1:2379"));
        const auto older = read(QString(good).remove("\"url\":\"@10.0.0.1:2379\","));
        QVERIFY2(older.ok() && older->joined->url.empty(), "a spec of before there was a URL");
        QCOMPARE(serversOf(*spec).endpoints, std::vector<std::string>{"https://10.0.0.1:2379"});
        const std::vector<std::string> flags = engineOf(EngineKind::raftarium).arguments(*spec, ours);
        for (const std::string& flag :
             {std::string("--initial-cluster=raftarium=https://10.0.0.9:20002,etcd-0.example=https://10.0.0.1:2380,"
                          "etcd-0.example=https://10.0.0.1:2390"),
              std::string("--peer-cert-file=/pc"), std::string("--peer-trusted-ca-file=/pca")})
            QVERIFY2(std::find(flags.begin(), flags.end(), flag) != flags.end(), flag.c_str());

        const std::tuple<const char*, const char*, const char*> wrong[] = {
            {"\"c1\"", "\"\"", "joined.clusterId"},
            {"[\"@10.0.0.1:2379\"]", "[\"x\"]", "clientUrls"},
            {"[\"@10.0.0.1:2379\"]", "7", "clientUrls"},
            {"etcd-0.example", "a b", "name"},
            {"@0.0.0.0:20002", "0.0.0.0", "listenPeerUrl"},
            {"\"joined\"", "\"left\"", "is marked as foreign, but this is not a joined cluster"}};
        for (const auto& [from, to, says] : wrong) {
            const auto bad = read(QString(good).replace(from, to));
            QVERIFY2(!bad.ok(), from);
            QVERIFY2(bad.error().text.find(says) != std::string::npos, bad.error().text.c_str());
        }
    }

    void badSpecs_data() {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("says");
        QTest::newRow("not JSON") << "{"
                                  << "{{"
                                  << "not a JSON object";
        QTest::newRow("cut off") << "]})"
                                 << ""
                                 << "not a JSON object";
        QTest::newRow("another file") << "raftarium-cluster"
                                      << "something"
                                      << "not a Raftarium cluster file";
        QTest::newRow("newer") << "\"formatVersion\":1"
                               << "\"formatVersion\":7"
                               << "newer version of Raftarium (format 7";
        QTest::newRow("version is a text") << "\"formatVersion\":1"
                                           << "\"formatVersion\":\"1\""
                                           << "formatVersion";
        QTest::newRow("name goes up") << "\"name\":\"demo\""
                                      << "\"name\":\"../demo\""
                                      << "cluster name";
        QTest::newRow("no token") << "\"token\":\"t\","
                                  << ""
                                  << "token";
        QTest::newRow("pace") << "\"paper\""
                              << "\"slow\""
                              << "pace";
        QTest::newRow("election below heartbeat") << "\"electionMs\":150"
                                                  << "\"electionMs\":60"
                                                  << "election timeout 60 ms";
        QTest::newRow("timing missing") << "\"timing\""
                                        << "\"timings\""
                                        << "timing";
        QTest::newRow("flag is a number") << "\"preVote\":true"
                                          << "\"preVote\":1"
                                          << "preVote";
        QTest::newRow("tls") << "\"preVote\":true"
                             << "\"preVote\":true,\"tls\":\"on\""
                             << "tls must be off, server or mutual";
        QTest::newRow("port too large") << "20003"
                                        << "70000"
                                        << "nodes[1].clientPort";
        QTest::newRow("port negative") << "20003"
                                       << "-1"
                                       << "nodes[1].clientPort";
        QTest::newRow("port fraction") << "20003"
                                       << "20003.5"
                                       << "nodes[1].clientPort";
        QTest::newRow("port huge") << "20003"
                                   << "18446744073709551615"
                                   << "nodes[1].clientPort";
        QTest::newRow("port twice") << "20003"
                                    << "20001"
                                    << "port 20001 is used twice";
        QTest::newRow("name twice") << "\"n2\""
                                    << "\"n1\""
                                    << "two nodes are named n1";
        QTest::newRow("node name with a slash") << "\"n2\""
                                                << "\"n/2\""
                                                << "nodes[1].name";
        QTest::newRow("id twice") << "\"a2\""
                                  << "\"a1\""
                                  << "two nodes have the ID a1";
        QTest::newRow("id not hex") << "\"a2\""
                                    << "\"xy\""
                                    << "nodes[1].id";
        QTest::newRow("id zero") << "\"a2\""
                                 << "\"0\""
                                 << "nodes[1].id";
        QTest::newRow("node is a number") << "{\"name\":\"n1\",\"id\":\"a1\",\"clientPort\":20001,\"peerPort\":20002}"
                                          << "7"
                                          << "nodes[0] must be an object";
        QTest::newRow("nodes missing") << "\"nodes\""
                                       << "\"members\""
                                       << "nodes";
    }
    void badSpecs() {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, says);
        QString text(kGood);
        QVERIFY(text.contains(from) || from == "]})");
        if (from == "]})") {
            text.chop(4);
        } else {
            text.replace(text.indexOf(from), from.size(), to);
        }
        const auto spec = decodeSpec(text.toStdString(), "/somewhere/demo");
        QVERIFY(!spec.ok());
        const QString error = QString::fromStdString(spec.error().text);
        QVERIFY2(error.contains(says), qPrintable(error));
        QVERIFY2(error.contains("/somewhere/demo/cluster.json"), qPrintable(error));
    }

    void memberIdsAreEtcds() {
        // What etcd 3.4.23 itself prints for this peer URL with its default token.
        QCOMPARE(memberId("http://localhost:2380", "etcd-cluster"), std::uint64_t{0x8e9e05c52164694d});
    }

    void clusterNames_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("good");
        QTest::newRow("plain") << "demo" << true;
        QTest::newRow("digits and dash") << "raft-2-b" << true;
        QTest::newRow("longest") << QString(40, 'a') << true;
        QTest::newRow("too long") << QString(41, 'a') << false;
        QTest::newRow("empty") << "" << false;
        QTest::newRow("upper case") << "Demo" << false;
        QTest::newRow("up") << ".." << false;
        QTest::newRow("slash") << "a/b" << false;
        QTest::newRow("dash first") << "-rf" << false;
        QTest::newRow("space") << "a b" << false;
    }
    void clusterNames() {
        QFETCH(QString, name);
        QFETCH(bool, good);
        QCOMPARE(checkClusterName(name.toStdString()).ok(), good);
    }

    void createListDestroy() {
        const auto spec = createCluster({.name = "demo", .nodes = 3, .pace = PacePreset::etcd});
        QVERIFY2(spec.ok(), spec ? "" : spec.error().text.c_str());
        QCOMPARE(spec->nodes.size(), std::size_t{3});
        QCOMPARE(spec->nodes[2].name, std::string("n3"));
        QCOMPARE(spec->nodes[2].id, memberId(spec->nodes[2].peerUrl(), spec->token));
        QCOMPARE(createCluster({.name = "demo"}).error().code, base::Errc::exists);

        const auto second = createCluster({.name = "another", .nodes = 9});
        QVERIFY(second.ok());
        std::set<int> ports;
        for (const auto& nodes : {spec->nodes, second->nodes}) {
            for (const NodeSpec& node : nodes) ports.insert({node.clientPort, node.peerPort});
        }
        QCOMPARE(ports.size(), std::size_t{24});  // no port is given to two

        const auto list = listClusters();
        QVERIFY(list.ok());
        QCOMPARE(list->size(), std::size_t{2});
        QCOMPARE((*list)[1].spec.name, std::string("demo"));
        QVERIFY(!(*list)[1].running);
        QCOMPARE(encodeSpec((*list)[1].spec), encodeSpec(*spec));
        QVERIFY((*list)[1].diskBytes > 0);

        QVERIFY(destroyCluster("another").ok());
        QCOMPARE(listClusters()->size(), std::size_t{1});
        QCOMPARE(destroyCluster("another").error().code, base::Errc::notFound);
        QVERIFY(!destroyCluster("../demo").ok());
        QVERIFY(std::filesystem::exists(spec->directory));
    }

    void badOptions() {
        QCOMPARE(createCluster({.name = "x", .nodes = 0}).error().code, base::Errc::invalidArgument);
        QCOMPARE(createCluster({.name = "x", .nodes = 10}).error().code, base::Errc::invalidArgument);
        QCOMPARE(createCluster({.name = "X Y"}).error().code, base::Errc::invalidArgument);
    }

    void aDamagedSpecIsListedWithItsProblem() {
        const auto spec = createCluster({.name = "demo", .nodes = 1});
        QVERIFY(spec.ok());
        std::ofstream(spec->directory + "/cluster.json") << "{ not json";
        const auto list = listClusters();
        QVERIFY(list.ok());
        QCOMPARE(list->size(), std::size_t{1});
        QVERIFY((*list)[0].problem.find("not a JSON object") != std::string::npos);
        QVERIFY(destroyCluster("demo").ok());
    }

    void portsInUseAreNotChosen() {
        const auto first = choosePorts(4, {}, 5);
        QVERIFY(first.ok());
        const std::set<std::uint16_t> taken(first->begin(), first->end());
        const auto second = choosePorts(4, taken, 5);
        QVERIFY(second.ok());
        for (const std::uint16_t port : *second) QVERIFY(taken.count(port) == 0);
        QVERIFY(std::is_sorted(second->begin(), second->end()));
        QCOMPARE(second->back() - second->front(), 3);
    }

    void socketPathsAreShortAndPrivate() {
        const std::string cluster = m_directory->path().toStdString();
        const auto directory = socketDirectory(cluster);
        QVERIFY(directory.ok());
        QCOMPARE(*directory, cluster + "/run");  // where no logout deletes it
        QCOMPARE(std::filesystem::status(*directory).permissions() & std::filesystem::perms::all,
                 std::filesystem::perms::owner_all);
        // Too long for a socket: falls back to a short place.
        const QString deep = m_directory->filePath(QString(100, 'd'));
        QVERIFY(QDir().mkpath(deep));
        const auto fallback = socketDirectory(deep.toStdString());
        QVERIFY(fallback.ok());
        QVERIFY(fallback->starts_with("/tmp/raftarium-"));
        QVERIFY(fallback->size() + 20 < kSocketPathMax);
        QVERIFY(*fallback != *socketDirectory(deep.toStdString() + "r"));
        std::filesystem::remove(*fallback);
        std::filesystem::remove(*socketDirectory(deep.toStdString() + "r"));
    }

    // The classroom's links once took 600 ms: a cluster that was saved with that pace runs as it did.
    void aSavedPaceStays() {
        QString text = QString::fromLatin1(kGood);
        text.replace("\"pace\":\"paper\"", "\"pace\":\"classroom\"")
            .replace(R"("heartbeatMs":50,"electionMs":150,"linkDelayMs":0)",
                     R"("heartbeatMs":1000,"electionMs":3000,"linkDelayMs":600)");
        const auto spec = decodeSpec(text.toStdString(), "/somewhere/demo");
        QVERIFY(spec.ok());
        QCOMPARE(spec->timing, (PaceSpec{1000, 3000, 600}));
        QCOMPARE(paceOf(PacePreset::classroom), (PaceSpec{1000, 3000, 300}));
        QVERIFY(encodeSpec(*spec).find("\"linkDelayMs\": 600") != std::string::npos);
    }

    void aForeignSocketDirectoryIsNotUsed() {
        const QString target = m_directory->filePath("elsewhere");
        QVERIFY(QDir().mkpath(target));
        std::filesystem::create_symlink(target.toStdString(), m_directory->filePath("run").toStdString());
        const auto directory = socketDirectory(m_directory->path().toStdString());
        QVERIFY(directory.ok());
        QVERIFY2(directory->starts_with("/tmp/raftarium-"), directory->c_str());
        std::filesystem::remove(*directory);
    }

    void flagsObeyEtcdsRule_data() {
        QTest::addColumn<int>("preset");
        QTest::newRow("classroom") << int(PacePreset::classroom);
        QTest::newRow("paper") << int(PacePreset::paper);
        QTest::newRow("etcd") << int(PacePreset::etcd);
    }
    void flagsObeyEtcdsRule() {
        QFETCH(int, preset);
        ClusterSpec spec = *decodeSpec(kGood, "/somewhere/demo");
        spec.timing = paceOf(static_cast<PacePreset>(preset));
        long heartbeat = 0, election = 0;
        bool cluster = false;
        for (const std::string& flag : engineOf(EngineKind::raftarium).arguments(spec, spec.nodes[0])) {
            if (flag.rfind("--heartbeat-interval=", 0) == 0) heartbeat = std::stol(flag.substr(21));
            if (flag.rfind("--election-timeout=", 0) == 0) election = std::stol(flag.substr(19));
            cluster = cluster || flag == "--initial-cluster=n1=http://127.0.0.1:20002,n2=http://127.0.0.1:20004";
        }
        QVERIFY(heartbeat > 0);
        QVERIFY(election >= 5 * heartbeat);
        QVERIFY(cluster);
    }

    // What a node said before it ended is still there after its next start; its end is told by its own words only.
    void logsGoOn() {
        const std::string log = m_directory->filePath("n1.log").toStdString();
        const auto say = [&](const std::string& text) { std::ofstream(log, std::ios::app) << text; };
        QCOMPARE(*beginLog(log), std::uint64_t{0});
        say("panic: out of luck\n\n");
        QCOMPARE(exitText(readExit(1, 0, log, 0)).english(), std::string("exited with code 1: panic: out of luck"));
        QCOMPARE(readExit(1, 0, log, 0).message, std::string("panic: out of luck"));
        const auto second = beginLog(log);
        QVERIFY(second.ok() && *second > 0);
        QVERIFY(readTail(log, 1000).starts_with("panic: out of luck\n\n--- restarted, 20"));
        QCOMPARE(exitText(readExit(1, 0, log, *second)).english(), std::string("exited with code 1"));
        say("start 2\n\n");
        QCOMPARE(lastLine(log, *second), std::string("start 2"));
        QCOMPARE(readTail(log, 3), std::string("2\n\n"));
        QCOMPARE(exitText(readExit(0, 9, log, *second)).english(), std::string("killed (SIGKILL)"));
        QCOMPARE(exitText(readExit(0, 0, log, *second)).english(), std::string("stopped"));
        say("raftarium-node: this member (1) has been removed\n");
        QCOMPARE(exitText(readExit(0, 0, log, *second)).english(),
                 std::string("stopped: this member (1) has been removed"));
    }

    void logsStaySmall() {
        const std::string log = m_directory->filePath("n1.log").toStdString();
        for (int start = 1; start <= 6; ++start) {
            QCOMPARE(*beginLog(log), std::uint64_t{0});
            std::ofstream(log) << std::string(start == 3 ? 9 << 20 : 2 << 20, 'x') << "\nstart " << start << "\n";
        }
        QCOMPARE(lastLine(log, 0), std::string("start 6"));
        QCOMPARE(lastLine(log + ".3", 0), std::string("start 3"));
        QCOMPARE(std::filesystem::file_size(log + ".3"), std::uintmax_t{8 << 20});
        QVERIFY(!std::filesystem::exists(log + ".4"));
    }

private:
    std::unique_ptr<QTemporaryDir> m_directory;
};

RAFTARIUM_TEST_CLASS(TestControlSpec)
#include "test_control_spec.moc"
