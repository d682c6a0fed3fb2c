// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test runs `raftariumctl db get` and `db history` with and without --decode on a stopped node's files.
#include "tests/e2e/node_cluster.h"
#include "tests/runner/test_class.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace raftarium::e2e;

class TestCtlDecode : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void decodesOnlyWithTheFlag() {
        NodeCluster cluster(Engine::raftarium, findPorts(1));
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        for (const char* value : {"plain", "\x08\x07", R"({"a":["b  c"]})"})
            QCOMPARE(runProgram("raftariumctl", {"--endpoints", cluster.endpoint(0), "put", "k", value}).exitCode, 0);
        QCOMPARE(runProgram("raftariumctl", {"--endpoints", cluster.endpoint(0), "put", "gone", "v"}).exitCode, 0);
        QCOMPARE(runProgram("raftariumctl", {"--endpoints", cluster.endpoint(0), "del", "gone"}).exitCode, 0);
        cluster.terminate(0);
        const Output deleted = runProgram("raftariumctl", {"db", "get", cluster.dataDir(0), "gone"});
        QVERIFY2(deleted.out.isEmpty() && deleted.err.contains("deleted at revision 6; add --rev 5"), deleted.err);
        const auto read = [&](const QString& command, const QStringList& flags) {
            return runProgram("raftariumctl", QStringList{"db", command, cluster.dataDir(0), "k"} + flags);
        };

        QCOMPARE(read("get", {}).out, "k\n{\"a\":[\"b  c\"]}\n");
        QCOMPARE(read("get", {"--decode"}).out, "k\na:\n- b  c\n");
        const Output history = read("history", {"--decode"});
        QCOMPARE(history.out,
                 "revision 4, version 3\na:\n- b  c\nrevision 3, version 2\n\"1\": 7\nrevision 2, version 1\nplain\n");
        QVERIFY2(history.err.contains("k at revision 3: This value looks like protobuf"), history.err);

        // script(1) provides a terminal.
        const QString onTerminal = QString("\"$RAFTARIUM_BIN/raftariumctl\" db history '%1' k").arg(cluster.dataDir(0));
        QVERIFY(runProgram("script", {"-qc", onTerminal, "/dev/null"}).out.contains("\n\\x08\\x07\r\n"));
        QVERIFY(read("history", {}).out.contains("\n\x08\x07\n"));

        QVERIFY(!read("history", {"-w", "json"}).out.contains("format"));
        const QJsonValue versions = QJsonDocument::fromJson(read("history", {"--decode", "-w", "json"}).out)["kvs"];
        QCOMPARE(versions[0]["decoded"]["a"][0].toString(), "b  c");
        QCOMPARE(versions[1]["format"].toString(), "protobuf");
        QCOMPARE(versions[1]["value"].toString(), "CAc=");
        QVERIFY(versions[1]["note"].isString() && versions[2]["decoded"].isUndefined());
    }
};

RAFTARIUM_TEST_CLASS(TestCtlDecode)
#include "ctl_decode.moc"
