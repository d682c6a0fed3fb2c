// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests compare the flag table with etcd's --help, and with configuration files and variables written for etcd.
#include "cluster/server/node/config/flag_table.h"
#include "cluster/server/node/config/initial_cluster.h"
#include "cluster/server/node/config/parse_config.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryFile>
#include <QTest>

#include <set>

using namespace raftarium;
using namespace raftarium::node;

namespace {

// These flags have a different default than in etcd, for the reasons given.
const std::set<QString> kOtherDefault = {
    QStringLiteral("data-dir"),                                      // ${name}.etcd; we also derive it from the name
    QStringLiteral("log-format"),                                    // human-readable lines
    QStringLiteral("experimental-enable-lease-checkpoint"),          // on unless a member runs etcd
    QStringLiteral("experimental-enable-lease-checkpoint-persist"),  // as above
    QStringLiteral("snapshot-count"),                                // 3.5 has 100,000, 3.6 10,000
    QStringLiteral("pre-vote"),                                      // off in 3.4
    QStringLiteral("max-concurrent-streams"),                        // etcd's help does not give the value
    QStringLiteral("compaction-sleep-interval"),                     // our batches are shorter
    QStringLiteral("experimental-compaction-sleep-interval"),
};

QString helpOf(const QString& program) {
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, {QStringLiteral("--help")});
    return process.waitForFinished(60'000) ? QString::fromUtf8(process.readAllStandardOutput()) : QString();
}

QString etcd35() {
    for (const QString& folder : {qEnvironmentVariable("RAFTARIUM_ETCD35"),
                                  qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/../../etcd-3.5/usr/bin")})
        if (const QString program = QStandardPaths::findExecutable(QStringLiteral("etcd"), {folder});
            !folder.isEmpty() && !program.isEmpty())
            return program;
    return {};
}

std::string textOf(const base::Result<ParsedConfig>& parsed) {
    if (!parsed) return parsed.error().text;
    std::string all;
    for (const std::string& warning : parsed->warnings) all += warning + "\n";
    return all;
}

base::Result<ParsedConfig> readFile(const QByteArray& content) {
    QTemporaryFile file;
    if (!file.open() || file.write(content) != content.size() || !file.flush()) return wants("no file");
    return parseConfig({"--config-file", file.fileName().toStdString()}, {});
}

}  // namespace

class TestFlagTable : public QObject {
    Q_OBJECT
private slots:
    void coversAllEtcdFlags_data() {
        QTest::addColumn<QString>("help");
        QTest::addColumn<int>("atLeast");
        QFile list(test::sourcePath("tests/server/node/data/etcd_3.6_flags.txt"));
        QVERIFY(list.open(QIODevice::ReadOnly));
        QTest::newRow("3.6") << QString::fromUtf8(list.readAll())
                                    .replace(QRegularExpression("^--", QRegularExpression::MultilineOption), "  --")
                             << 130;
        const QString installed = QStandardPaths::findExecutable(QStringLiteral("etcd"));
        QTest::newRow("installed") << (installed.isEmpty() ? QString() : helpOf(installed)) << 79;  // as in 3.4.16
        QTest::newRow("3.5") << (etcd35().isEmpty() ? QString() : helpOf(etcd35())) << 100;
    }
    // Every flag is recognized, and passing etcd's default explicitly changes nothing and causes no warning.
    void coversAllEtcdFlags() {
        QFETCH(QString, help);
        QFETCH(int, atLeast);
        RAFTARIUM_SKIP_WITHOUT(!help.isEmpty(), "this version of etcd is not installed");
        static const QRegularExpression line("^  --([a-z0-9-]+)(?: ('[^\\n]*'|[^\\s]+))?\\s*$",
                                             QRegularExpression::MultilineOption);
        const Config plain = parseConfig({}, {})->config;
        int found = 0;
        for (auto each = line.globalMatch(help); each.hasNext(); ++found) {
            const auto match = each.next();
            const QString name = match.captured(1);
            QString value = match.captured(2);
            if (value.startsWith('\'')) value = value.mid(1, value.size() - 2);
            const Flag* flag = findFlag(name.toStdString());
            QVERIFY2(flag != nullptr, qPrintable(name));
            if (value.isEmpty() || kOtherDefault.contains(name)) continue;
            std::vector<std::string> given{"--" + name.toStdString() + "=" + value.toStdString()};
            if (name == "listen-client-urls") given.emplace_back("--advertise-client-urls=http://localhost:2379");
            const auto parsed = parseConfig(given, {});
            QVERIFY2(parsed.ok() && textOf(parsed).empty(), (given.front() + ": " + textOf(parsed)).c_str());
            QVERIFY2(parsed->config == plain, given.front().c_str());
        }
        QVERIFY2(found >= atLeast, qPrintable(QString::number(found)));
    }

    void namesAreUnique() {
        std::set<std::string> names, gates;
        for (const Flag& flag : flagTable()) {
            for (const std::string& name : flag.allNames()) QVERIFY2(names.insert(name).second, name.c_str());
            if (flag.names.gate != nullptr) QVERIFY2(gates.insert(flag.names.gate).second, flag.names.gate);
            QVERIFY2((flag.set == nullptr) == flag.withoutEffect.has_value(), flag.name);
        }
    }

    void namesOfOneFlag_data() {
        QTest::addColumn<QByteArray>("argument");
        for (const char* argument :
             {"--watch-progress-notify-interval=5s", "--experimental-watch-progress-notify-interval=5s"})
            QTest::newRow(argument) << QByteArray(argument);
    }
    void namesOfOneFlag() {
        QFETCH(QByteArray, argument);
        const auto parsed = parseConfig({argument.toStdString()}, {});
        QVERIFY2(parsed.ok(), textOf(parsed).c_str());
        QCOMPARE(parsed->config.watchProgressIntervalNs, 5 * base::kSecond);
        const std::string text = argument.mid(2).toUpper().replace('-', '_').replace("=5S", "=5s").toStdString();
        const auto variable = parseConfig({}, {"ETCD_" + text});
        QVERIFY2(variable.ok(), textOf(variable).c_str());
        QVERIFY(variable->config == parsed->config);
    }

    void featureGates() {
        const auto gates = parseConfig({"--feature-gates=LeaseCheckpoint=false, LeaseCheckpointPersist=false"}, {});
        QVERIFY2(gates.ok() && textOf(gates).empty(), textOf(gates).c_str());
        QVERIFY(!gates->config.leaseCheckpoint && !gates->config.leaseCheckpointPersist);
        const auto unknown = parseConfig({"--feature-gates=NoSuchGate=true,SetMemberLocalAddr=true,AllBeta=true"}, {});
        QVERIFY(unknown.ok());
        QCOMPARE(textOf(unknown), std::string("--feature-gates: unknown feature gate NoSuchGate; ignoring it\n"));
        for (const char* bad : {"LeaseCheckpoint", "LeaseCheckpoint=maybe", "=true,LeaseCheckpoint="})
            QVERIFY2(textOf(parseConfig({std::string("--feature-gates=") + bad}, {}))
                             .find("must be a comma-separated list of NAME=true") != std::string::npos,
                     bad);
        // Setting a gate and its flag, one of them as a variable, is treated like any other duplicate setting.
        const auto twice =
            parseConfig({"--feature-gates=LeaseCheckpoint=true"}, {"ETCD_EXPERIMENTAL_ENABLE_LEASE_CHECKPOINT=true"});
        QVERIFY(!twice.ok());
    }

    // The first start needs the member list. Once there is data, the flag is ignored, as in etcd.
    void discovery() {
        const auto parsed = parseConfig({"--discovery=https://discovery.example.org/abc"}, {});
        QVERIFY2(parsed.ok() && textOf(parsed).empty(), textOf(parsed).c_str());
        const auto refused = checkInitialCluster(parsed->config);
        QVERIFY(!refused.ok());
        QVERIFY2(refused.error().text.starts_with("--discovery=https://discovery.example.org/abc: ") &&
                     refused.error().text.ends_with("--initial-cluster NAME=URL,... instead"),
                 refused.error().text.c_str());
        const auto both =
            parseConfig({"--discovery-srv=example.org", "--initial-cluster=default=http://localhost:2380"}, {});
        QVERIFY(both.ok() && checkInitialCluster(both->config).ok());
        QCOMPARE(textOf(both),
                 std::string("--discovery-srv=example.org is ignored because --initial-cluster lists the members\n"));
    }

    // Covers typical files: sections, lists, YAML's boolean spellings, and JSON with tabs.
    void configFiles_data() {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("YAML") << QByteArray(
            "name: n1\nlisten-client-urls: https://127.0.0.1:2379\nadvertise-client-urls: https://127.0.0.1:2379\n"
            "initial-cluster: >-\n  n1=http://127.0.0.1:2380,\n  n2=http://127.0.0.1:2390\n"
            "client-transport-security:\n  cert-file: s.crt\n  key-file: s.key\n  trusted-ca-file: ca.crt\n"
            "  client-cert-auth: yes\n  allowed-hostname:\n    - a\n    - b\n"
            "peer-transport-security:\n  cert-file: p.crt\n  key-file: p.key\n  trusted-ca-file: ca.crt\n"
            "  client-cert-auth: true\n  allowed-cn:\n    - c\n  skip-client-san-verification: true\n"
            "socket-options:\n  reuse-port: true\n"
            "watch-progress-notify-interval: 5000000000\nfeature-gates:\n  LeaseCheckpoint: false\n"
            "  LeaseCheckpointPersist: false\n");
        QTest::newRow("JSON") << QByteArray(
            "{\n\t\"name\": \"n1\",\n\t\"listen-client-urls\": \"https://127.0.0.1:2379\",\n"
            "\t\"advertise-client-urls\": \"https:\\/\\/127.0.0.1:2379\",\n"
            "\t\"initial-cluster\": \"n1=http://127.0.0.1:2380,n2=http://127.0.0.1:2390\",\n"
            "\t\"client-transport-security\": {\"cert-file\": \"s.crt\", \"key-file\": \"s.key\",\n"
            "\t\t\"trusted-ca-file\": \"ca.crt\", \"client-cert-auth\": true, \"allowed-hostname\": [\"a\", \"b\"]},\n"
            "\t\"peer-transport-security\": {\"cert-file\": \"p.crt\", \"key-file\": \"p.key\", \"allowed-cn\": "
            "\"c\",\n"
            "\t\t\"trusted-ca-file\": \"ca.crt\", \"client-cert-auth\": true, \"skip-client-san-verification\": "
            "true},\n"
            "\t\"socket-options\": {\"reuse-port\": true},\n"
            "\t\"watch-progress-notify-interval\": 5000000000,\n"
            "\t\"feature-gates\": \"LeaseCheckpoint=false,LeaseCheckpointPersist=false\"\n}\n");
    }
    void configFiles() {
        QFETCH(QByteArray, content);
        const auto parsed = readFile(content);
        QVERIFY2(parsed.ok(), textOf(parsed).c_str());
        const Config& config = parsed->config;
        QCOMPARE(config.initialCluster.size(), 2U);
        QCOMPARE(config.clientTls.trustedCaFile, std::string("ca.crt"));
        QVERIFY(config.clientTls.clientCertAuth);
        QCOMPARE(config.clientTls.allowedHostnames, (std::vector<std::string>{"a", "b"}));
        QCOMPARE(config.peerTls.certFile, std::string("p.crt"));
        QVERIFY(config.peerTls.clientCertAuth && !config.peersAreWhereCertified);
        QCOMPARE(config.peerTls.allowedCommonNames, std::vector<std::string>{"c"});
        QVERIFY(config.socketReusePort && !config.leaseCheckpoint);
        QCOMPARE(config.watchProgressIntervalNs, 5 * base::kSecond);
        QVERIFY2(textOf(parsed).find("not a known setting") == std::string::npos, textOf(parsed).c_str());
    }
    void unknownSettingsAreNamed() {
        const auto parsed = readFile("peer-transport-security:\n  cipher: x\nmy-section:\n  name: x\n");
        QVERIFY2(parsed.ok(), textOf(parsed).c_str());
        QCOMPARE(parsed->config.name, std::string("default"));
        for (const char* part : {"\"peer-transport-security: cipher\" is not a known setting",
                                 "\"my-section: name\" is not a known setting"})
            QVERIFY2(textOf(parsed).find(part) != std::string::npos, textOf(parsed).c_str());
    }

    void ignoredFlagsProduceWarnings() {
        const auto parsed = parseConfig({"--enable-v2", "--enable-distributed-tracing=true",
                                         "--distributed-tracing-address=a:1", "--distributed-tracing-sampling-rate=5"},
                                        {});
        QVERIFY(parsed.ok());
        QCOMPARE(
            textOf(parsed),
            std::string(
                "--enable-v2=true has no effect: the etcd v2 API is not supported\n--enable-distributed-tracing=true "
                "has no effect: distributed tracing is not supported\n"));
    }
};

RAFTARIUM_TEST_CLASS(TestFlagTable)
#include "test_flag_table.moc"
