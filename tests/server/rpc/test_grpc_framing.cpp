// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// gRPC's syntax: messages cut out of frames in every way, timeouts, percent-encoding, binary metadata, content types.

#include "cluster/server/rpc/edge/grpc_framing.h"
#include "cluster/server/rpc/edge/grpc_response.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using rpc::MessageReader;

namespace {

std::string framed(const std::string& message, char flag = 0) {
    std::string out(1, flag);
    for (int shift = 24; shift >= 0; shift -= 8) out.push_back(static_cast<char>(message.size() >> shift));
    return out + message;
}

}  // namespace

class TestGrpcFraming : public QObject {
    Q_OBJECT
private slots:
    void messagesComeInPiecesOfAnySize() {
        const std::vector<std::string> messages = {"abc", "", std::string(70'000, 'x'), "d"};
        std::string body;
        for (const std::string& message : messages) body += framed(message);
        for (const std::size_t piece : {std::size_t{1}, std::size_t{4}, std::size_t{5}, std::size_t{7}, body.size()}) {
            MessageReader reader(100'000);
            std::vector<std::string> read;
            std::string message;
            for (std::size_t at = 0; at < body.size(); at += piece) {
                std::string_view rest = std::string_view(body).substr(at, piece);
                while (reader.take(rest, message)) {
                    read.push_back(std::exchange(message, {}));
                    reader.next();
                    if (rest.empty()) break;
                }
                QVERIFY(rest.empty());
            }
            QCOMPARE(read, messages);
            QVERIFY(reader.end().ok());
        }
    }

    void aLengthOverTheLimitIsRefusedBeforeItsBytesArrive() {
        MessageReader reader(10);
        std::string message;
        const std::string prefix = framed(std::string(11, 'x')).substr(0, rpc::kMessagePrefixBytes);
        std::string_view rest = prefix;
        QVERIFY(!reader.take(rest, message));
        QVERIFY(reader.failed());
        QCOMPARE(reader.error().code, rpc::StatusCode::resourceExhausted);
        QCOMPARE(reader.error().text, std::string("grpc: received message larger than max (11 vs. 10)"));
        QVERIFY(message.empty());
    }

    void theLargestMessageFits() {
        MessageReader reader(10);
        std::string message;
        const std::string body = framed("0123456789");
        std::string_view rest = body;
        QVERIFY(reader.take(rest, message));
        QCOMPARE(message, std::string("0123456789"));
    }

    void aBodyThatEndsWithinAMessageIsAnError() {
        const std::string body = framed("abc");
        for (std::size_t cut = 1; cut < body.size(); ++cut) {
            MessageReader reader(0);
            std::string message;
            std::string_view rest = std::string_view(body).substr(0, cut);
            QVERIFY(!reader.take(rest, message));
            QCOMPARE(reader.end().code, rpc::StatusCode::internal);
        }
    }

    void compressedMessagesAreRefused() {
        for (const char flag : {'\1', '\2', '\x80'}) {
            MessageReader reader(0);
            std::string message;
            const std::string body = framed("abc", flag);
            std::string_view rest = body;
            QVERIFY(!reader.take(rest, message));
            QCOMPARE(reader.error().code, rpc::StatusCode::internal);
        }
    }

    void timeouts_data() {
        QTest::addColumn<QString>("value");
        QTest::addColumn<qint64>("nanoseconds");  // -1: malformed
        QTest::newRow("hours") << "1H" << qint64{3600} * base::kSecond;
        QTest::newRow("minutes") << "2M" << qint64{120} * base::kSecond;
        QTest::newRow("seconds") << "99999999S" << qint64{99'999'999} * base::kSecond;
        QTest::newRow("milliseconds") << "250m" << qint64{250} * base::kMillisecond;
        QTest::newRow("microseconds") << "7u" << qint64{7000};
        QTest::newRow("nanoseconds") << "00000001n" << qint64{1};
        QTest::newRow("zero") << "0n" << qint64{0};
        QTest::newRow("nine digits") << "123456789n" << qint64{-1};
        QTest::newRow("no unit") << "12" << qint64{-1};
        QTest::newRow("no digits") << "S" << qint64{-1};
        QTest::newRow("empty") << "" << qint64{-1};
        QTest::newRow("sign") << "-1S" << qint64{-1};
        QTest::newRow("unknown unit") << "1s" << qint64{-1};
        QTest::newRow("blank") << "1 S" << qint64{-1};
    }
    void timeouts() {
        QFETCH(QString, value);
        QFETCH(qint64, nanoseconds);
        const auto parsed = rpc::parseGrpcTimeout(value.toStdString());
        QCOMPARE(parsed.value_or(-1), nanoseconds);
    }
    void aTimeoutOfTenThousandYearsDoesNotOverflow() {
        const auto parsed = rpc::parseGrpcTimeout("99999999H");
        QVERIFY(parsed.has_value());
        QVERIFY(*parsed > base::Nanoseconds{100} * 365 * 24 * 3600 * base::kSecond / 2);
    }

    void textsArePercentEncoded() {
        QCOMPARE(rpc::percentEncoded("etcdserver: key is not provided"),
                 std::string("etcdserver: key is not provided"));
        QCOMPARE(rpc::percentEncoded("50%\n\xc3\xbc\x7f"), std::string("50%25%0A%C3%BC%7F"));
        QCOMPARE(rpc::percentEncoded(""), std::string());
    }

    void binaryMetadata_data() {
        QTest::addColumn<QString>("value");
        QTest::addColumn<bool>("valid");
        QTest::newRow("padded") << "YQ==" << true;
        QTest::newRow("not padded") << "YQ" << true;
        QTest::newRow("several") << "YQ==,YWI,YWJj" << true;
        QTest::newRow("blanks behind commas") << "YQ==, YWI" << true;
        QTest::newRow("empty") << "" << true;
        QTest::newRow("no base64") << "a?b" << false;
        QTest::newRow("one of several") << "YQ==,?" << false;
        QTest::newRow("one letter") << "Y" << false;
    }
    void binaryMetadata() {
        QFETCH(QString, value);
        QFETCH(bool, valid);
        QCOMPARE(rpc::isBinaryMetadata(value.toStdString()), valid);
    }

    void contentTypes() {
        for (const char* grpc : {"application/grpc", "application/grpc+proto", "application/grpc;charset=utf-8"})
            QVERIFY(rpc::isGrpcContentType(grpc));
        for (const char* other : {"", "application/json", "application/grpcweb", "application/grp", "text/plain"})
            QVERIFY(!rpc::isGrpcContentType(other));
    }

    void aMessageIsWrittenInPiecesOfAnySize() {
        const auto tail = std::make_shared<const std::string>("tail");
        for (std::size_t piece = 1; piece < 20; ++piece) {
            rpc::MessageWriter writer;
            writer.begin({"head", tail});
            std::string out;
            std::string buffer(piece, '?');
            while (!writer.done()) out.append(buffer.data(), writer.produce(buffer.data(), piece));
            QCOMPARE(out, framed("headtail"));
        }
    }
};

RAFTARIUM_TEST_CLASS(TestGrpcFraming)
#include "test_grpc_framing.moc"
