// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The bytes of the streams between members, and of HTTP/1.1 as a client reads it.

#include "cluster/common/base/coding.h"
#include "cluster/server/rpc/edge/http1_response.h"
#include "cluster/server/rpc/peers/stream_frames.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <vector>

using namespace raftarium;
using rpc::StreamKind;

namespace {

raft::Message append(raft::Term term, raft::Term previousTerm, raft::Index index, int entries, raft::Index commit) {
    raft::Message message;
    message.type = raft::MessageType::app;
    message.from = 2;
    message.to = 1;
    message.term = term;
    message.logTerm = previousTerm;
    message.index = index;
    message.commit = commit;
    for (int i = 1; i <= entries; ++i) {
        raft::Entry entry;
        entry.term = term;
        entry.index = index + static_cast<raft::Index>(i);
        entry.data = base::Bytes(std::string(static_cast<std::size_t>(i), 'x'));
        message.entries.push_back(std::move(entry));
    }
    return message;
}

struct Heard {
    raft::Message message;
    std::uint64_t counter;
};

// What a reader makes of the bytes if they arrive in pieces of this size.
std::vector<Heard> heard(StreamKind kind, bool counters, std::string_view bytes, std::size_t piece,
                         std::string* fault) {
    std::vector<Heard> out;
    rpc::FrameReader reader(kind, counters, 2, 1, [&out](raft::Message&& message, std::uint64_t counter) {
        out.push_back({std::move(message), counter});
    });
    while (!bytes.empty() && reader.receive(bytes.substr(0, piece))) bytes.remove_prefix(std::min(piece, bytes.size()));
    if (fault != nullptr) *fault = reader.fault();
    return out;
}

// Notes what a response consists of.
struct Noted final : rpc::Http1ResponseReader::Sink {
    void responseBegan(const rpc::Http1ResponseHead& head) override {
        text += std::to_string(head.status) + (head.close ? " last[" : "[");
    }
    void responseContent(std::string_view part) override { text += part; }
    void responseEnded() override { text += "]"; }
    std::string text;
};

}  // namespace

class TestStreamFrames : public QObject {
    Q_OBJECT
private slots:
    void appendsThatFollowEachOtherAreShort() {
        rpc::FrameWriter writer(StreamKind::appends, false);
        std::string bytes;
        writer.add(append(3, 3, 10, 1, 9), 0, bytes);  // the first one is whole
        QCOMPARE(bytes.front(), '\2');
        const std::size_t first = bytes.size();
        writer.add(append(3, 3, 11, 1, 10), 0, bytes);
        // One entry: type 0, term 3, index 12, data "x"; then the commit index.
        QCOMPARE(base::hexBytes(std::string_view(bytes).substr(first)), std::string("01"
                                                                                    "0000000000000001"
                                                                                    "0000000000000009"
                                                                                    "08001003180c220178"
                                                                                    "000000000000000a"));
        const std::size_t second = bytes.size();
        writer.add(append(4, 3, 12, 0, 10), 0, bytes);  // a new term
        QCOMPARE(bytes[second], '\2');
        writer.addSign(bytes);
        QCOMPARE(bytes.back(), '\0');
    }

    void theReaderHearsWhatWasWritten_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<bool>("counters");
        for (const int kind : {0, 1})
            for (const bool counters : {false, true})
                QTest::addRow("%s, %s", kind == 0 ? "messages" : "appends", counters ? "counted" : "as etcd")
                    << kind << counters;
    }
    void theReaderHearsWhatWasWritten() {
        QFETCH(int, kind);
        QFETCH(bool, counters);
        const auto streamKind = static_cast<StreamKind>(kind);
        const std::vector<raft::Message> sent = {append(3, 2, 10, 2, 9), append(3, 3, 12, 1, 9),
                                                 append(3, 3, 13, 0, 12), append(3, 3, 13, 3, 13),
                                                 append(5, 3, 16, 1, 14)};
        rpc::FrameWriter writer(streamKind, counters);
        std::string bytes;
        for (std::size_t i = 0; i < sent.size(); ++i) {
            writer.add(sent[i], 100 + i, bytes);
            writer.addSign(bytes);
        }
        for (const std::size_t piece : {std::size_t{1}, std::size_t{7}, bytes.size()}) {
            std::string fault;
            const auto got = heard(streamKind, counters, bytes, piece, &fault);
            QCOMPARE(fault, std::string());
            QCOMPARE(got.size(), sent.size());
            for (std::size_t i = 0; i < sent.size(); ++i) {
                QCOMPARE(got[i].counter, counters ? 100 + i : std::uint64_t{0});
                const raft::Message& message = got[i].message;
                QVERIFY(message.type == raft::MessageType::app && message.from == 2 && message.to == 1);
                QCOMPARE(message.term, sent[i].term);
                QCOMPARE(message.logTerm, sent[i].logTerm);
                QCOMPARE(message.index, sent[i].index);
                QCOMPARE(message.commit, sent[i].commit);
                QVERIFY(message.entries == sent[i].entries);
            }
        }
    }

    void malformedFrames_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QByteArray>("hex");
        QTest::addColumn<QByteArray>("fault");
        QTest::newRow("unknown kind") << 1 << QByteArray("07") << QByteArray("unknown frame type 7");
        QTest::newRow("endless message") << 0 << QByteArray("ffffffffffffffff")
                                         << QByteArray("oversized frame of 18446744073709551615 bytes");
        QTest::newRow("no message") << 0 << QByteArray("0000000000000002ffff")
                                    << QByteArray("raftpb.Message: malformed field");
        QTest::newRow("no entry") << 1 << QByteArray("0100000000000000010000000000000001ff")
                                  << QByteArray("raftpb.Entry: malformed field");
    }
    void malformedFrames() {
        QFETCH(int, kind);
        QFETCH(QByteArray, hex);
        QFETCH(QByteArray, fault);
        std::string said;
        const auto got = heard(static_cast<StreamKind>(kind), false, QByteArray::fromHex(hex).toStdString(), 1, &said);
        QVERIFY(got.empty());
        QCOMPARE(QByteArray::fromStdString(said), fault);
    }

    void responses_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("noted");
        const QByteArray ok("HTTP/1.1 200 OK\r\n");
        QTest::newRow("length, then none") << ok + "Content-Length: 3\r\n\r\nabcHTTP/1.1 204 No Content\r\n\r\n"
                                           << QByteArray("200[abc]204[]");
        QTest::newRow("chunks") << ok + "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n1;x=y\r\nc\r\n0\r\nT: t\r\n\r\n" +
                                       ok + "Content-Length: 0\r\n\r\n"
                                << QByteArray("200[abc]200[]");
        QTest::newRow("to the end") << ok + "\r\nabc" << QByteArray("200 last[abc]");
        QTest::newRow("closing") << ok + "Connection: close\r\nContent-Length: 1\r\n\r\na" << QByteArray("200 last[a]");
        QTest::newRow("continue first") << "HTTP/1.1 100 Continue\r\n\r\n" + ok + "Content-Length: 1\r\n\r\na"
                                        << QByteArray("200[a]");
        QTest::newRow("bad chunk") << ok + "Transfer-Encoding: chunked\r\n\r\nxy\r\nab" << QByteArray("200[!");
        QTest::newRow("no length") << ok + "Content-Length: 1x\r\n\r\na" << QByteArray("!");
        QTest::newRow("not HTTP") << QByteArray("SSH-2.0-x\r\n\r\n") << QByteArray("!");
    }
    void responses() {
        QFETCH(QByteArray, bytes);
        QFETCH(QByteArray, noted);
        for (const std::size_t piece : {std::size_t{1}, std::size_t{5}, static_cast<std::size_t>(bytes.size())}) {
            Noted sink;
            rpc::Http1ResponseReader reader(sink);
            const std::string all = bytes.toStdString();
            std::string_view left = all;
            bool good = true;
            while (good && !left.empty()) {
                good = reader.receive(left.substr(0, piece));
                left.remove_prefix(std::min(piece, left.size()));
            }
            if (good) reader.inputEnded();
            QCOMPARE(QByteArray::fromStdString(sink.text) + (good ? "" : "!"), noted);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestStreamFrames)
#include "test_stream_frames.moc"
