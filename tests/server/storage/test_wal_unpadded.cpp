// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover WALs written by etcd 2, whose frames aren't padded to eight bytes.
#include "cluster/common/base/coding.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "tests/runner/test_class.h"
#include "tests/server/storage/wal_fixture.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::storage;

namespace {

constexpr raft::Index kUnpaddedEntries = 300;

// The payload grows with the index, so that frames start at every possible offset within a sector.
raft::Entry growingEntry(raft::Index index) {
    return {1, index, raft::EntryType::normal, base::Bytes(std::string(index, 'x'))};
}

std::string paddedSegment(raft::Index entries) {
    WalEncoder encoder;
    encoder.addCrc();
    encoder.addMetadata(storage::fixture::kMetadata);
    encoder.addSnapshotMark({});
    for (raft::Index index = 1; index <= entries; ++index) encoder.addEntry(growingEntry(index));
    return encoder.buffer();
}

std::size_t recordLengthAt(const std::string& segment, std::size_t offset) {
    return base::readFixed64Le(segment.data() + offset) & 0xFFFFFFFF;
}

std::size_t paddedFrameEnd(const std::string& segment, std::size_t offset) {
    return offset + 8 + (recordLengthAt(segment, offset) + 7) / 8 * 8;
}

std::string withoutPadding(const std::string& segment) {
    std::string out;
    for (std::size_t offset = 0; offset < segment.size(); offset = paddedFrameEnd(segment, offset)) {
        base::putFixed64Le(out, recordLengthAt(segment, offset));
        out += segment.substr(offset + 8, recordLengthAt(segment, offset));
    }
    return out;
}

// A WAL directory in memory that starts with one given segment.
struct SingleSegmentWal {
    explicit SingleSegmentWal(const std::string& segment) {
        if (!fs.createDirectories(storage::fixture::kDirectory)) qFatal("cannot create the WAL directory");
        const auto file = fs.open(storage::fixture::kDirectory + "/" + walSegmentName({}), base::OpenMode::createNew);
        if (!file || !(*file)->writeAt(0, segment)) qFatal("cannot write the segment");
    }
    base::Result<std::unique_ptr<Wal>> open() {
        WalOptions options;
        options.segmentBytes = 1 << 17;
        content = {};
        return Wal::open(fs, storage::fixture::kDirectory, {}, options, content);
    }

    MemoryFileSystem fs;
    WalContent content;
};

}  // namespace

class TestWalUnpadded : public QObject {
    Q_OBJECT
private slots:
    void isReadWhereverItEnds() {
        for (raft::Index entries = 0; entries <= kUnpaddedEntries; ++entries) {
            for (const std::size_t zeros : {0U, 1024U}) {
                SingleSegmentWal log(withoutPadding(paddedSegment(entries)) + std::string(zeros, '\0'));
                const auto wal = log.open();
                QVERIFY2(wal.ok(), wal.ok() ? "" : wal.error().text.c_str());
                QCOMPARE(log.content.entries.size(), entries);
                QVERIFY(!log.content.repaired);
            }
        }
    }
    void canBeAppendedTo() {
        for (raft::Index entries = 1; entries <= 16; ++entries) {
            SingleSegmentWal log(withoutPadding(paddedSegment(entries)));
            const auto wal = log.open();
            QVERIFY(wal.ok());
            (*wal)->append({growingEntry(entries + 1)}, {1, 0, entries});
            QVERIFY((*wal)->flush(true).ok());
            QVERIFY((*wal)->close().ok());
            QVERIFY(log.open().ok());
            QCOMPARE(log.content.entries.size(), entries + 1);
            QVERIFY(log.content.entries.back() == growingEntry(entries + 1));
        }
    }
    void corruptDataIsDetected() {
        std::string segment = withoutPadding(paddedSegment(kUnpaddedEntries));
        segment[segment.find(std::string(100, 'x'))] = 'y';
        SingleSegmentWal log(segment);
        const auto wal = log.open();
        QVERIFY(!wal.ok());
        QVERIFY2(wal.error().text.find("CRC mismatch") != std::string::npos, wal.error().text.c_str());
    }
    // Such a frame looks like one of etcd 2. Reading on from its end would drop the rest of the log as a torn write.
    void aLostPaddingFlagIsCorruption() {
        const std::string intact = paddedSegment(16);
        for (std::size_t at = 0; paddedFrameEnd(intact, at) < intact.size(); at = paddedFrameEnd(intact, at)) {
            if (intact[at + 7] == '\0') continue;
            std::string segment = intact;
            segment[at + 7] = '\0';
            SingleSegmentWal log(segment);
            const auto wal = log.open();
            QVERIFY(!wal.ok());
            QVERIFY(wal.error().code == base::Errc::corruption);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestWalUnpadded)
#include "test_wal_unpadded.moc"
