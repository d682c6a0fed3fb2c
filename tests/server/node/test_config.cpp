// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/flag_values.h"
#include "cluster/server/node/config/initial_cluster.h"
#include "cluster/server/node/config/parse_config.h"
#include "tests/runner/test_class.h"

#include <QTemporaryFile>
#include <QTest>

#include <algorithm>
#include <limits>

using namespace raftarium;
using namespace raftarium::node;

namespace {

std::vector<std::string> words(const QByteArray& line) {
    std::vector<std::string> out;
    for (const QByteArray& word : line.split(' '))
        if (!word.isEmpty()) out.push_back(word.toStdString());
    return out;
}

bool hasWarning(const ParsedConfig& parsed, const char* part) {
    return std::any_of(parsed.warnings.begin(), parsed.warnings.end(),
                       [&](const std::string& warning) { return warning.find(part) != std::string::npos; });
}

void checkSample(const ParsedConfig& parsed) {
    const Config& config = parsed.config;
    QCOMPARE(config.name, std::string("n1"));
    QCOMPARE(config.dataDir, std::string("n1.etcd"));
    QCOMPARE(config.snapshotCount, 10'000U);
    QCOMPARE(config.listenClientUrls.size(), 2U);
    QCOMPARE(config.peerTls.certFile, std::string("p.pem"));
    QCOMPARE(config.keepaliveTimeoutNs, 3 * base::kSecond);
    QVERIFY(checkInitialCluster(config).ok());
    QVERIFY(hasWarning(parsed, "\"no-such-setting\" is not a known setting"));
}

}  // namespace

class TestConfig : public QObject {
    Q_OBJECT
private slots:
    void forms_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("two dashes") << QByteArray("--name n1 --heartbeat-interval 50 --pre-vote=false --check-quorum");
        QTest::newRow("one dash") << QByteArray("-name n1 -heartbeat-interval=50 -pre-vote=0 -check-quorum=true");
        QTest::newRow("equals") << QByteArray("--name=n1 --heartbeat-interval=50 --pre-vote=F --check-quorum");
    }
    void forms() {
        QFETCH(QByteArray, line);
        auto parsed = parseConfig(words(line), {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QCOMPARE(parsed->config.name, std::string("n1"));
        QCOMPARE(parsed->config.heartbeatMs, 50);
        QVERIFY(!parsed->config.preVote);
        QVERIFY(parsed->config.checkQuorum);
        QCOMPARE(parsed->config.dataDir, std::string("n1.etcd"));
        // The cluster defaults to this member alone, under its own name.
        QCOMPARE(parsed->config.initialCluster.size(), 1U);
        QCOMPARE(parsed->config.initialCluster[0].first, std::string("n1"));
        QVERIFY(checkInitialCluster(parsed->config).ok());
    }
    void fullCluster() {
        auto parsed = parseConfig(
            words(
                "--name a --initial-advertise-peer-urls http://127.0.0.1:1,http://127.0.0.1:2 "
                "--initial-cluster a=http://127.0.0.1:2,b=http://h:3,a=http://127.0.0.1:1 "
                "--initial-cluster-state existing --initial-cluster-token t --listen-peer-urls http://0.0.0.0:1 "
                "--listen-client-urls http://[::1]:4 --advertise-client-urls http://name:4 --snapshot-count 7 "
                "--backend-batch-interval 1m30s --quota-backend-bytes -1 --log-outputs stderr,/x/y --wal-segment-bytes "
                "65536 --admin-socket /run/x --peer-addresses http://h:3=http://127.0.0.1:5,*=http://127.0.0.1:6 "
                "--instance-token copy-2 --notes-dir /run/notes "
                "--exit-with-parent --logger zap --cert-file= --auto-tls=false"),
            {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        const Config& config = parsed->config;
        QCOMPARE(config.initialCluster.size(), 2U);
        QCOMPARE(config.initialCluster[0].second.size(), 2U);
        QVERIFY(config.initialClusterExisting);
        QVERIFY(checkInitialCluster(config).ok());
        QCOMPARE(config.backendBatchIntervalMs, 90'000);
        QCOMPARE(config.quotaBackendBytes, -1);
        QCOMPARE(config.snapshotCount, 7U);
        QVERIFY(config.exitWithParent);
        QCOMPARE(config.peerAddresses.at("http://h:3"), std::string("http://127.0.0.1:5"));
        QCOMPARE(config.peerAddresses.at("*"), std::string("http://127.0.0.1:6"));
        QCOMPARE(config.instanceToken, std::string("copy-2"));
        QCOMPARE(config.logOutputs.size(), 2U);
    }
    void leaseCheckpoints_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<bool>("checkpoint");
        QTest::addColumn<bool>("persist");
        const QByteArray flag("--experimental-enable-lease-checkpoint");
        QTest::newRow("default") << QByteArray() << true << true;
        QTest::newRow("both") << flag + " " + flag + "-persist" << true << true;
        QTest::newRow("in memory") << flag + "=true " + flag + "-persist=false" << true << false;
        QTest::newRow("off") << flag + "=false" << false << false;
        QTest::newRow("both off") << flag + "-persist=false " + flag + "=false" << false << false;
    }
    void leaseCheckpoints() {
        QFETCH(QByteArray, line);
        QFETCH(bool, checkpoint);
        QFETCH(bool, persist);
        auto parsed = parseConfig(line.isEmpty() ? std::vector<std::string>() : words(line), {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QCOMPARE(parsed->config.leaseCheckpoint, checkpoint);
        QCOMPARE(parsed->config.leaseCheckpointPersist, persist);
    }
    // etcd 3.4.23 runs with each of these.
    void emptyValues_data() {
        QTest::addColumn<QByteArray>("flag");
        for (const char* flag : {"--data-dir=", "--wal-dir=", "--initial-cluster-token=", "--auto-compaction-mode=",
                                 "--auto-compaction-retention=", "--host-whitelist=", "--auth-token=", "--metrics=",
                                 "--experimental-backend-bbolt-freelist-type=", "--discovery=", "--log-package-levels=",
                                 "--config-file=", "--listen-metrics-urls="})
            QTest::newRow(flag) << QByteArray(flag);
    }
    void emptyValues() {
        QFETCH(QByteArray, flag);
        const auto parsed = parseConfig(words(flag), {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QCOMPARE(parsed->config.autoCompactionMode, std::string("periodic"));
        QCOMPARE(parsed->config.autoCompactionRetention, std::string("0"));
    }
    void environment() {
        auto parsed = parseConfig({"--name", "x"}, {"ETCD_DATA_DIR=/d", "ETCD_PRE_VOTE=false", "PATH=/",
                                                    "ETCD_NO_SUCH=1", "ETCD_ELECTION_TIMEOUT=", "ETCDCTL_API=3"});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QCOMPARE(parsed->config.name, std::string("x"));
        QCOMPARE(parsed->config.dataDir, std::string("/d"));
        QVERIFY(!parsed->config.preVote);
        QCOMPARE(parsed->config.electionMs, 1000);
        QCOMPARE(parsed->warnings.size(), 1U);
    }
    // etcd ends, too: also if both say the same, or the variable says nothing.
    void aSettingInBothPlaces() {
        for (const char* variable : {"ETCD_NAME=y", "ETCD_NAME=x", "ETCD_NAME="}) {
            const auto parsed = parseConfig({"--name", "x"}, {variable});
            QVERIFY(!parsed.ok());
            QCOMPARE(parsed.error().text,
                     std::string(
                         "ETCD_NAME: --name is also set on the command line; unset the variable or remove the flag"));
        }
    }
    void numbersAsGoReadsThem_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<qlonglong>("number");  // -1: none
        const auto row = [](const char* text, qlonglong number) { QTest::newRow(text) << QByteArray(text) << number; };
        row("0", 0);
        row("100_000", 100'000);
        row("0x10", 16);
        row("0X1f", 31);
        row("0b11", 3);
        row("0o17", 15);
        row("017", 15);
        row("0x_1", 1);
        row("+5", 5);
        row("18446744073709551615", std::numeric_limits<qlonglong>::max());
        for (const char* bad : {"", "-", "+", "_1", "1_", "1__0", "08", "0x", "1.5", "1e3", " 1", "1 ", "ten", "0b2"})
            row(bad, -1);
    }
    void numbersAsGoReadsThem() {
        QFETCH(QByteArray, text);
        QFETCH(qlonglong, number);
        const auto parsed = parseWholeNumber(text.toStdString(), 0, std::numeric_limits<std::int64_t>::max());
        QCOMPARE(parsed ? qlonglong{*parsed} : -1, number);
    }
    // Real etcd 3.5 starts with each of these.
    void whatEtcdTakes_data() {
        QTest::addColumn<QByteArray>("argument");
        for (const char* each : {"--snapshot-count=0",
                                 "--bcrypt-cost=3",
                                 "--log-level=DEBUG",
                                 "--log-level=",
                                 "--auth-token=simple",
                                 "--auth-token-ttl=0",
                                 "--max-txn-ops=0",
                                 "--max-request-bytes=0",
                                 "--backend-batch-limit=0x10",
                                 "--initial-cluster=default=http://localhost:2380,",
                                 "--initial-cluster=default= http://localhost:2380 ",
                                 "--initial-advertise-peer-urls=http://localhost:2380, http://localhost:2380",
                                 "--listen-peer-urls=",
                                 "--experimental-watch-progress-notify-interval=1ms",
                                 "--experimental-compaction-batch-limit=0",
                                 "--experimental-initial-corrupt-check=true",
                                 "--experimental-compact-hash-check-enabled=true",
                                 "--experimental-corrupt-check-time=1m",
                                 "--experimental-compact-hash-check-time=1m",
                                 "--enable-pprof",
                                 "--force-new-cluster",
                                 "--enable-v2=true",
                                 "--v2-deprecation=gone",
                                 "--enable-grpc-gateway=false",
                                 "--raft-read-timeout=10s",
                                 "--experimental-enable-distributed-tracing",
                                 "--experimental-memory-mlock",
                                 "--experimental-peer-skip-client-san-verification",
                                 "--discovery-fallback=exit",
                                 "--proxy-read-timeout=1",
                                 "--experimental-stop-grpc-service-on-defrag",
                                 "--experimental-txn-mode-write-with-shared-buffer=false",
                                 "--experimental-compaction-sleep-interval=1ms",
                                 "--log-rotation-config-json={}",
                                 "--log-output=stderr",
                                 "--debug",
                                 "--snapshot",
                                 "--cluster-active-size=3"})
            QTest::newRow(each) << QByteArray(each);
    }
    void whatEtcdTakes() {
        QFETCH(QByteArray, argument);
        const auto parsed = parseConfig({argument.toStdString()}, {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QCOMPARE(parsed->config.snapshotCount, 100'000U);
        QCOMPARE(parsed->config.listenPeerUrls, std::vector<std::string>{"http://localhost:2380"});
        QVERIFY(checkInitialCluster(parsed->config).ok());
    }
    void rotatingLogs() {
        const auto parsed = parseConfig({"--enable-log-rotation", "--log-outputs=/x/log",
                                         R"(--log-rotation-config-json={"maxsize": 3, "maxbackups": 2})"},
                                        {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QVERIFY(parsed->config.logRotates);
        QCOMPARE(parsed->config.logFileBytesMax, 3 << 20);
        QCOMPARE(parsed->config.logFilesKept, 2);
    }
    // etcd's own sample, shortened; as editors on Windows save it, too.
    void configFile_data() {
        QTest::addColumn<QByteArray>("content");
        const QByteArray plain =
            "# This is the configuration file for the etcd server.\nname: 'n1'\ndata-dir:\nsnapshot-count: 10000\n"
            "listen-peer-urls: http://127.0.0.1:1\ninitial-advertise-peer-urls: http://127.0.0.1:1\n"
            "listen-client-urls: http://127.0.0.1:2,http://127.0.0.1:3\ncors:\nproxy: 'off'\nenable-v2: true\n"
            "client-transport-security:\n  cert-file:\n  client-cert-auth: false\n"
            "peer-transport-security:\n  cert-file: p.pem\n  key-file: p.key\n  allowed-cn:\n"
            "grpc-keepalive-timeout: 3000000000\nlog-outputs: [stderr]\nno-such-setting: 1\n";
        QTest::newRow("plain") << plain;
        QTest::newRow("CRLF and BOM") << "\xef\xbb\xbf" + QByteArray(plain).replace("\n", "\r\n");
        const QString text = QString::fromUtf8(plain);
        QTest::newRow("UTF-16") << "\xff\xfe" + QByteArray(reinterpret_cast<const char*>(text.utf16()),
                                                           static_cast<int>(2 * text.size()));
    }
    void configFile() {
        QFETCH(QByteArray, content);
        QTemporaryFile file;
        QVERIFY(file.open() && file.write(content) == content.size() && file.flush());
        const std::string path = file.fileName().toStdString();
        // Flags and variables do not count, not even where they contradict each other.
        for (const bool variable : {false, true}) {
            const auto parsed = variable ? parseConfig({"--name", "x"}, {"ETCD_NAME=y", "ETCD_CONFIG_FILE=" + path})
                                         : parseConfig({"--config-file", path}, {});
            QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
            checkSample(*parsed);
            QCOMPARE(hasWarning(*parsed, "all other flags and variables are ignored"), variable);
        }
    }
    void badConfigFiles() {
        const auto fault = [](const QByteArray& content) {
            QTemporaryFile file;
            if (!file.open() || file.write(content) != content.size() || !file.flush()) return std::string("no file");
            const auto parsed = parseConfig({"--config-file=" + file.fileName().toStdString()}, {});
            return parsed ? std::string() : parsed.error().text;
        };
        QVERIFY(fault("name: [x\n").find(": line ") != std::string::npos);
        QVERIFY(fault("name n1").find("contains no settings") != std::string::npos);
        QCOMPARE(fault("# nothing\n"), std::string());
        QVERIFY(fault("snapshot-count: many\n").find(": snapshot-count=many: must be an integer") != std::string::npos);
    }
    void bad_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("says");
        const auto row = [](const char* line, const char* says) {
            QTest::newRow(line) << QByteArray(line) << QByteArray(says);
        };
        row("--no-such-flag x", "--no-such-flag: unknown flag");
        row("stray", "\"stray\" is not a flag");
        row("--name", "--name: requires a value");
        row("--name=", "--name=: must not be empty");
        row("--heartbeat-interval 0", "--heartbeat-interval=0: must be an integer in the range 1");
        row("--heartbeat-interval 10x", "--heartbeat-interval=10x: must be an integer");
        row("--heartbeat-interval 99999999999999999999", "must be an integer");
        row("--heartbeat-interval 100 --election-timeout 499", "at least 5 times --heartbeat-interval");
        row("--election-timeout 50001", "at most 50000");
        row("--snapshot-count -1", "--snapshot-count=-1");
        row("--pre-vote=maybe", "--pre-vote=maybe: must be true or false");
        row("--listen-peer-urls localhost:1", "it must start with http://");
        row("--listen-peer-urls ftp://localhost:1", "unknown scheme \"ftp\"");
        row("--listen-peer-urls http://localhost", "the port is missing");
        row("--listen-peer-urls http://localhost:70000", "\"70000\" is not a valid port");
        row("--listen-peer-urls http://localhost:1/path", "path after the port");
        row("--listen-peer-urls http://example.org:1", "must contain an IP address");
        row("--listen-peer-urls https://127.0.0.1:1",
            "requires --peer-cert-file and --peer-key-file, or --peer-auto-tls");
        row("--listen-client-urls http://127.0.0.1:1", "--advertise-client-urls is required");
        row("--initial-cluster x", "must be a comma-separated list of NAME=URL pairs");
        row("--initial-cluster =http://a:1", "must be a comma-separated list of NAME=URL pairs");
        row("--initial-cluster-state maybe", "must be one of new, existing");
        row("--log-level loud", "must be one of debug");
        row("--backend-batch-interval 5", "must be a duration");
        row("--backend-batch-interval 5parsecs", "must be a duration");
        row("--backend-batch-interval=-1s", "must not be negative");
        row("--peer-cert-file x.pem", "--peer-cert-file x.pem: --peer-key-file is missing");
        row("--peer-client-cert-file x.pem",
            "--peer-client-cert-file and --peer-client-key-file must be given together");
        row("--peer-auto-tls --peer-cert-allowed-cn a", "--peer-cert-allowed-hostname require --peer-trusted-ca-file");
        row("--auto-compaction-retention soon", "must be a number of hours, or a duration");
        row("--auto-compaction-mode yearly", "must be one of periodic, revision");
        row("--auto-compaction-mode revision --auto-compaction-retention 1h", "must be an integer number of revisions");
        row("--config-file /no/such/file", "--config-file=/no/such/file: cannot be read: No such file or directory");
        row("--proxy on", "--proxy=on: proxy mode is not supported; connect clients directly");
        row("grpc-proxy start", "not supported; connect clients directly");
        row("--auth-token signed", "must be simple, or jwt followed by its options");
        row("--enable-log-rotation", "--log-outputs must include exactly one file");
        row("--enable-log-rotation --log-rotation-config-json x", "must be JSON such as");
        row("--wal-segment-bytes 1", "--wal-segment-bytes=1");
        row("--experimental-compact-hash-check-time soon", "must be a duration");
        row("--experimental-enable-lease-checkpoint=false --experimental-enable-lease-checkpoint-persist",
            "requires --experimental-enable-lease-checkpoint");
    }
    void bad() {
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, says);
        auto parsed = parseConfig(words(line), {});
        QVERIFY(!parsed.ok());
        QCOMPARE(parsed.error().code, base::Errc::invalidArgument);
        QVERIFY2(QByteArray::fromStdString(parsed.error().text).contains(says), parsed.error().text.c_str());
    }
    // As Go's time.ParseDuration, which etcd's flags use.
    void durations_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<qlonglong>("ns");
        const auto row = [](const char* text, qlonglong ns) { QTest::newRow(text) << QByteArray(text) << ns; };
        row("0", 0);
        row("-0", 0);
        row("0s", 0);
        row("1ns", 1);
        row("2us", 2'000);
        row("2\u00b5s", 2'000);
        row("2\u03bcs", 2'000);
        row("300ms", 300'000'000);
        row("1.5s", 1'500'000'000);
        row(".5s", 500'000'000);
        row("1.s", 1'000'000'000);
        row("1h30m", 5'400'000'000'000);
        row("1h0m0.001s", 3'600'001'000'000);
        row("30m1h", 5'400'000'000'000);
        row("+5s", 5'000'000'000);
        row("-1.5h", -5'400'000'000'000);
        row("2540400h10m10.999999999s", 9'145'440'610'999'999'999);
    }
    void durations() {
        QFETCH(QByteArray, text);
        QFETCH(qlonglong, ns);
        const auto parsed = parseDurationNs(text.toStdString());
        QVERIFY(parsed.ok());
        QCOMPARE(*parsed, ns);
    }
    void notDurations() {
        for (const char* text : {"",         "5",
                                 "s",        ".",
                                 ".s",       "-",
                                 "-s",       "1h ",
                                 " 1h",      "1 h",
                                 "1d",       "1H",
                                 "1e3s",     "0x1s",
                                 "1s2",      "inf",
                                 "-inf",     "+-1s",
                                 "--1s",     "1h-30m",
                                 "9999999h", "100000000000000000000s"})
            QVERIFY2(!parseDurationNs(text).ok(), text);
    }
    void badEnvironmentNamesTheVariable() {
        auto parsed = parseConfig({}, {"ETCD_SNAPSHOT_COUNT=many"});
        QVERIFY(!parsed.ok());
        QVERIFY(parsed.error().text.starts_with("ETCD_SNAPSHOT_COUNT=many"));
    }
    void initialClusterMustMatch() {
        auto parsed = parseConfig(words("--name a --initial-cluster b=http://localhost:2380"), {});
        QVERIFY(parsed.ok());
        QVERIFY(!checkInitialCluster(parsed->config).ok());
        parsed = parseConfig(words("--name a --initial-cluster a=http://localhost:9"), {});
        QVERIFY(parsed.ok());
        const auto status = checkInitialCluster(parsed->config);
        QVERIFY(!status.ok());
        QVERIFY(status.error().text.find("--initial-advertise-peer-urls") != std::string::npos);
    }
    void helpAndVersion() {
        auto help = parseConfig({"--help"}, {});
        QVERIFY(help.ok() && help->textAndExit.find("--heartbeat-interval") != std::string::npos);
        auto version = parseConfig({"-version"}, {});
        QVERIFY(version.ok() && !version->textAndExit.empty());
    }
};

RAFTARIUM_TEST_CLASS(TestConfig)
#include "test_config.moc"
