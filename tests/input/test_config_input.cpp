// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/parse_config.h"
#include "tests/runner/test_class.h"

#include <QTemporaryFile>
#include <QTest>

using namespace raftarium;

class TestConfigInput : public QObject {
    Q_OBJECT
    static base::Result<node::ParsedConfig> parse(const QByteArray& content) {
        QTemporaryFile file;
        RAFTARIUM_CHECK(file.open() && file.write(content) == content.size() && file.flush());
        return node::parseConfig({"--config-file=" + file.fileName().toStdString()}, {});
    }

private slots:
    void numbersInFloatNotation() {
        const auto parsed = parse("quota-backend-bytes: 4.294967296e+09\nelection-timeout: 2_000\nname: 1e3\n");
        QVERIFY(parsed.ok());
        QCOMPARE(parsed->config.quotaBackendBytes, std::int64_t{1} << 32);
        QVERIFY(parsed->config.electionMs == 2000);
        QCOMPARE(parsed->config.name, std::string("1e3"));
    }

    void mergeKeys() {
        const auto parsed = parse("a: &a {name: x, data-dir: d}\nname: mine\n<<: [*a, {data-dir: e}]\n");
        QVERIFY(parsed.ok());
        QCOMPARE(parsed->config.name, std::string("mine"));
        QCOMPARE(parsed->config.dataDir, std::string("d"));
    }

    void aTrailingDocumentMarkerIsAccepted() { QVERIFY(parse("---\nname: n1\n---\n").ok()); }

    void aMistypedSectionIsNotIgnored() {
        const auto list = parse("client-transport-security:\n  - cert-file: a.crt\n");
        QVERIFY(!list.ok());
        QVERIFY2(list.error().text.find("line 2: \"client-transport-security\" must") != std::string::npos,
                 list.error().text.c_str());
        const auto colon = parse("client-transport-security:\n  cert-file\uFF1Aa.crt\n");
        QVERIFY(!colon.ok());
        QVERIFY2(colon.error().text.find("line 2: a full-width colon") != std::string::npos,
                 colon.error().text.c_str());
    }

    void logSettings() {
        QVERIFY(parse("log-outputs: [stderr, a.log]\nenable-log-rotation: true\n").ok());
        QVERIFY(parse("log-rotation-config-json: '{maxsize:50}'\n").ok());
        QCOMPARE(parse("log-rotation-config-json: '{\"MaxSize\": 2}'\n")->config.logFileBytesMax, 2 << 20);
        for (const char* outputs : {"log-outputs: [systemd/journal]", "log-outputs: [systemd/journal, stderr]"})
            QCOMPARE(parse(outputs)->config.logOutputs, std::vector<std::string>{"stderr"});
    }

    void rejected_data() {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const char* content, const char* expected) {
            QTest::newRow(name) << QByteArray(content) << expected;
        };
        row("cycle", "extra: &x\n  more: *x\n", "line 2: this alias");
        row("colon", "name: a\nsnapshot-count：500\nmax-wals: 3\n", "line 2: a full-width colon");
        row("colon in the last line", "name: a\nsnapshot-count：500", "line 2: a full-width colon");
        row("colon in the only line", "snapshot-count：500\n", "line 1: a full-width colon");
        row("fraction", "quota-backend-bytes: 1.5\n", "quota-backend-bytes=1.5");
        row("overflow", "quota-backend-bytes: 1e999\n", "quota-backend-bytes=1e999");
        row("two rotating files", "log-outputs: [a, b]\nenable-log-rotation: true\n", "exactly one file");
    }
    void rejected() {
        QFETCH(QByteArray, content);
        QFETCH(QString, expected);
        const auto parsed = parse(content);
        QVERIFY(!parsed.ok());
        QVERIFY2(QString::fromStdString(parsed.error().text).contains(expected), parsed.error().text.c_str());
    }

    void endlessFile() { QVERIFY(!node::parseConfig({"--config-file=/dev/zero"}, {}).ok()); }
};

RAFTARIUM_TEST_CLASS(TestConfigInput)
#include "test_config_input.moc"
