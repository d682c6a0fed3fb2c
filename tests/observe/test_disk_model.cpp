// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover the model behind the Disk view: its records, its restart verdicts and its decoding of bytes.
#include "cluster/observe/storage/disk_record_bytes.h"
#include "tests/observe/disk_script.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium::observe;
using raftarium::test::DiskScript;

class TestDiskModel : public QObject {
    Q_OBJECT
private slots:
    void eachPlaceHasItsVerdict() {
        DiskScript script;
        script.fillEveryPlace();
        const WalReplay replay = predictedReplay(script.node()).value_or(WalReplay{});
        QVERIFY((replay == WalReplay{10, 11, 13, 15}));
        QVERIFY(restartVerdict(replay, 11) == RestartVerdict::skipped);
        QVERIFY(restartVerdict(replay, 13) == RestartVerdict::replayed);
        QVERIFY(restartVerdict(replay, 15) == RestartVerdict::kept);
        QVERIFY(restartVerdict(replay, 16) == RestartVerdict::lost);
        const DiskModel& disk = *script.node().storage.disk;
        QVERIFY(!disk.isSynced(disk.records.back()) && disk.isSynced(disk.records[disk.records.size() - 2]));
        QCOMPARE(disk.syncBeganNs, disk.records.back().writtenNs);
    }

    void aCommitIsNotReplayedUntilItsHardStateIsWritten() {
        DiskScript script;
        script.put(1, "x", "1");
        script.put(1, "x", "2");
        QCOMPARE(script.node().log.commitIndex, 12U);
        QCOMPARE(predictedReplay(script.node()).value_or(WalReplay{}).commitIndex, 11U);
        // One of the omitted records could be a newer HardState.
        script.send(1, WalWritten{{}, 3, 14, 0, 4096});
        QVERIFY(!predictedReplay(script.node()));
        QVERIFY(script.node().storage.disk->records.empty());
    }

    void truncatedEntriesStayUntilTheyAreOverwritten() {
        DiskScript script;
        script.fillEveryPlace();
        script.write(1);
        script.send(1, LogTruncated{15, 16, 2});
        script.append(1, "y", "new", 3);
        QCOMPARE(script.node().storage.disk->writtenIndex, 14U);
        QCOMPARE(predictedReplay(script.node()).value_or(WalReplay{}).lastIndex, 16U);
        script.write(1);
        const std::vector<DiskRecord>& records = script.node().storage.disk->records;
        QCOMPARE(predictedReplay(script.node()).value_or(WalReplay{}).lastIndex, 15U);
        QVERIFY(isOverwritten(records, records.size() - 3) && !isOverwritten(records, records.size() - 4));
    }

    void aRestartStaysUntilAClientWrites() {
        DiskScript script;
        script.fillEveryPlace();
        script.kill(1);
        script.restart(1, {10, 11, 13, 15});
        const DiskRestart restart{{10, 11, 13, 15}, script.now(), false};
        script.send(1, Shared<FullState>(fullStateOf(script.node())));
        QVERIFY(script.node().storage.disk->restart == restart);
        script.append(1, "x", "1");
        QVERIFY(script.node().storage.disk->restart.value_or(restart).superseded);
    }

    void theModelIsBoundedAndSurvivesAnExcerpt() {
        DiskScript script;
        for (int i = 0; i < 200; ++i) script.put(1, "key", std::string(200, 'v'));
        const DiskModel& disk = *script.node().storage.disk;
        QCOMPARE(disk.records.size(), DiskModel::kMaxRecords);
        ClusterState excerpt;
        reduce(excerpt, {script.now(), 1, 1, Shared<FullState>(fullStateOf(script.node()))});
        QVERIFY(fullStateOf(excerpt.nodes[1]).wal == fullStateOf(script.node()).wal);
        QVERIFY(predictedReplay(excerpt.nodes[1]) &&
                predictedReplay(excerpt.nodes[1]) == predictedReplay(script.node()));
    }

    // The bytes are the example in cluster/server/storage/FORMATS.md.
    void decodesARecordThatEndsAnywhere() {
        const std::string previous =
            QByteArray::fromHex("0e0000000000008208051094bbc7ed0e1a04080010000000").toStdString();
        std::string head =
            QByteArray::fromHex("1f00000000000081080210b4e0b4d80a1a15080010021805220d22060a0161120131a20602080100")
                .toStdString();
        const RecordBytes bytes = decodeRecordBytes(head);
        QVERIFY(bytes.length == 31U && bytes.padding == 1 && bytes.crc && bytes.crc->value == 0xab0d3034);
        QVERIFY(bytes.dataFields.size() == 4 && bytes.dataFields[2].value == 5);
        QVERIFY(bytes.key && head[bytes.key->valueBegin] == 'a' && bytes.value && head[bytes.value->valueBegin] == '1');
        for (std::size_t size = 0; size < 39; ++size) {
            QCOMPARE(decodeRecordBytes(head.substr(0, size)).crc.has_value(), size >= 16);
            QVERIFY(!crcMatches(previous, head.substr(0, size)).has_value());
        }
        QVERIFY(crcMatches(previous, head) == true);
        head[33] = '2';
        QVERIFY(crcMatches(previous, head) == false);
    }
};

RAFTARIUM_TEST_CLASS(TestDiskModel)
#include "test_disk_model.moc"
