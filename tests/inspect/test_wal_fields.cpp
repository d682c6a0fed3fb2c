// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The meaning of each byte, on bytes that a real etcd wrote, and the short marks of a long log.

#include "cluster/inspect/listing/wal_bits.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/inspect/wal/wal_marks.h"
#include "cluster/server/storage/wal/wal.h"
#include "tests/runner/test_class.h"
#include "tests/support/memory_file_system.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::inspect;

namespace {

const std::string kFields = "/member/wal";

// The beginning of a segment of etcd 3.4: crc, metadata, snapshot; then its record of "put foo bar", whose CRC
// continues another record.
const QByteArray kHead = QByteArray::fromHex(
    "040000000000008408041000000000001f000000000000810801108b99bda1031a1508a1d1cbb4ad"
    "a9b6c762109bb3eaddcf9efde6dd01000e0000000000008208051097ae87ca041a04080010000000");
const QByteArray kPut = QByteArray::fromHex(
    "2c0000000000008408021096a7def8061a22080010021805221a220a0a03666f6f1203626172a206"
    "0b0885e8e8b0d3c0e8d0e80100000000");

std::unique_ptr<storage::Wal> makeLog(base::FileSystem& fs, std::uint64_t segmentBytes) {
    (void)fs.createDirectories("/member");
    return std::move(storage::Wal::create(fs, kFields, {0xabc, 0xdef}, {segmentBytes, true})).value();
}

QStringList textsOf(const WalRecordInfo& record) {
    QStringList texts;
    for (const WalNode& node : walTree(record, {}, false).nodes)
        texts << QString::fromStdString(node.name + " " + node.value.english()).trimmed();
    return texts;
}

}  // namespace

class TestWalFields : public QObject {
    Q_OBJECT
private slots:
    void everyByteOfARecordOfEtcd() {
        storage::MemoryFileSystem fs;
        (void)fs.createDirectories(kFields);
        const auto file = fs.open(kFields + "/0000000000000000-0000000000000000.wal", base::OpenMode::createNew);
        QVERIFY((*file)->writeAt(0, kHead.toStdString() + kPut.toStdString()).ok());
        const auto read = readWalRecords(fs, kFields, {}, 100);
        QVERIFY(read.ok());
        QCOMPARE(read->records.size(), 4ULL);
        QVERIFY(textsOf(read->records[1]).contains("NodeID 628ed94ad692e8a1"));
        const WalRecordInfo& put = read->records[3];
        QVERIFY(!put.crcOk);  // another record was before it
        QCOMPARE(textsOf(put), (QStringList{"Frame length 44, padding 4", "length 44", "padding 4", "Record",
                                            "type 2 entryType", "crc 0x6f179396", "Entry", "Type 0 EntryNormal",
                                            "Term 2", "Index 5", "InternalRaftRequest", "Put", "key foo", "value bar",
                                            "header", "ID e8a1a205361a3405", "Padding"}));
    }
    // Without gaps, whatever a record is; a byte belongs to the field that says so.
    void fieldsCoverTheFrame() {
        storage::MemoryFileSystem fs;
        auto wal = makeLog(fs, 1 << 16);
        wal->append({{1, 1, raft::EntryType::normal, {}},
                     {1, 2, raft::EntryType::normal, base::Bytes(std::string("\xff\x01"))},
                     {1, 3, raft::EntryType::confChange, base::Bytes(std::string("\x08\x01\x10\x01\x18\x05"))}},
                    {1, 0xabc, 2});
        QVERIFY(wal->flush(true).ok());
        const auto read = readWalRecords(fs, kFields, {}, 100);
        QCOMPARE(read->records.size(), 7ULL);
        for (const WalRecordInfo& record : read->records) {
            const WalTree tree = walTree(record, {}, false);
            for (std::uint32_t byte = 0; byte < record.raw.size(); ++byte) {
                const ByteSpan span = tree.nodes.at(static_cast<std::size_t>(tree.owners.at(byte))).span;
                QVERIFY(span.offset <= byte && byte < span.end());
                QVERIFY(!explainBits(record.raw, tree, byte).text.english().empty());
            }
        }
        QVERIFY(textsOf(read->records[4]).contains("? cannot be decoded"));
        QVERIFY(textsOf(read->records[5]).contains("node_id 5"));
    }
    void whatAChangedByteMakesOfARecord() {
        std::string raw = kPut.toStdString();
        QCOMPARE(textOfRecordBytes(raw)->english(), std::string("put foo = bar"));
        raw[0x25] = 's';
        QCOMPARE(textOfRecordBytes(raw)->english(), std::string("put foo = bas"));
        raw[9] = '\x09';
        QVERIFY(!textOfRecordBytes(raw));
    }
    void marksSayWhereARecordIs() {
        storage::MemoryFileSystem fs;
        auto wal = makeLog(fs, 1000);
        for (std::uint64_t index = 1; index <= 90; ++index) {
            wal->append({{2, index, raft::EntryType::normal, base::Bytes(std::string(20, 'x'))}},
                        {2, 0xabc, index / 2});
            QVERIFY(wal->flush(true).ok());
        }
        // Overwritten in a later segment, by an entry of a later term.
        wal->append({{3, 60, raft::EntryType::normal, {}}}, {3, 0, 50});
        QVERIFY(wal->flush(true).ok());
        const auto marks = readWalMarks(fs, kFields, {}, 1000);
        const auto records = readWalRecords(fs, kFields, {}, 1000);
        QCOMPARE(marks->marks.size(), records->records.size());
        QCOMPARE(marks->next, records->next);
        for (std::size_t i = 0; i < marks->marks.size(); ++i) {
            const WalMark& mark = marks->marks[i];
            const WalRecordInfo& record = records->records[i];
            QCOMPARE(std::tuple(std::uint64_t{mark.segment}, mark.offset, mark.kind, mark.term, mark.index, mark.vote),
                     std::tuple(record.sequence, record.offset, record.kind, record.term, record.index, record.vote));
            QCOMPARE(mark.end(), record.offset + record.raw.size());
            const auto again = readWalRecords(fs, kFields, positionOf(mark, i > 0 ? &marks->marks[i - 1] : nullptr), 1);
            QVERIFY(again->problems.empty());
            QCOMPARE(again->records[0].raw, record.raw);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestWalFields)
#include "test_wal_fields.moc"
