// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/text_encoding.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/store/key_file.h"
#include "cluster/control/text_blocks.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/server/node/members/membership_json.h"
#include "tests/runner/test_class.h"

#include <QTemporaryFile>
#include <QTest>

#include <sstream>

using namespace raftarium;

class TestFileInput : public QObject {
    Q_OBJECT
    static std::string nested(std::size_t depth) { return std::string(depth, '[') + std::string(depth, ']'); }
    static base::Result<observe::TraceContent> readRecording(const std::string& bytes) {
        QTemporaryFile file;
        RAFTARIUM_CHECK(file.open() && file.write(QByteArray::fromStdString(bytes)) >= 0 && file.flush());
        return observe::readTrace(file.fileName().toStdString());
    }

private slots:
    void jsonLimits() {
        QVERIFY(base::checkJsonLimits(nested(200)).ok());
        QVERIFY(!base::checkJsonLimits(nested(201)).ok());
        QVERIFY(base::checkJsonLimits("\"\\\"" + nested(201) + "\"").ok());
        QVERIFY(!base::checkJsonLimits("[\"\\\\\"," + nested(200) + "]").ok());
        QVERIFY(!base::checkJsonLimits(std::string(base::kJsonValuesMax, ',')).ok());
        QVERIFY(!base::checkJsonLimits(std::string(base::kJsonBytesMax + 1, ' ')).ok());
    }

    void readersRejectDeepJson() {
        const std::string deep = nested(300'000);
        QVERIFY(!control::isSubscription("{\"op\":" + deep + "}"));
        QVERIFY(!control::decodeEvent("{\"event\":" + deep + "}"));
        QCOMPARE(node::downgradeFromJson("{\"enabled\":" + deep + "}"), std::string());
        std::istringstream keys(R"({"key":"a","value":"b","more":)" + deep + "}");
        QVERIFY(control::readKeys(keys, "f").error().text.find("200 levels") != std::string::npos);
    }

    void utf16PairAcrossBlocks() {
        std::string bytes = "\xFF\xFE";
        while (bytes.size() < (1 << 16) - 2) bytes += {'a', '\0'};
        std::istringstream in(bytes + "\x34\xD8\x1E\xDD");
        control::TextBlocks blocks(in);
        QCOMPARE(blocks.next().size(), bytes.size() / 2 - 1);
        QCOMPARE(std::string(blocks.next()), std::string("𝄞"));
        QVERIFY(blocks.next().empty());
    }

    void malformedUtf16() {
        for (const char* bytes : {"\xFF\xFE\x34\xD8", "\xFF\xFE\x1E\xDD", "\xFF\xFE\x34"})
            QCOMPARE(base::decodeText(bytes), std::string("\xFF"));
    }

    void endlessTextFile() { QVERIFY(!control::readText("/dev/zero").ok()); }

    void zeroedTailReadsLikeATruncatedFile() {
        std::string whole;
        const auto writer = observe::createMemoryWriter(whole, {"demo", 1, 1});
        QVERIFY(writer->flush().ok());
        const std::size_t headerEnd = whole.size();
        for (int i = 1; i <= 3; ++i) QVERIFY(writer->addMark(i, "mark").ok());
        QVERIFY(writer->flush().ok());
        for (std::size_t size = headerEnd; size < whole.size(); ++size) {
            const std::string kept = whole.substr(0, size);
            for (const std::size_t zeros : {whole.size() - size, std::size_t{70'000}}) {
                const auto read = readRecording(kept + std::string(zeros, '\0'));
                QVERIFY2(read.ok(), read.ok() ? "" : read.error().text.c_str());
                QVERIFY(read->cut);
                QVERIFY(read->marks == readRecording(kept)->marks);
            }
            QVERIFY(!readRecording(kept + std::string(70'000, '\0') + "data").ok());
        }
    }
};

RAFTARIUM_TEST_CLASS(TestFileInput)
#include "test_file_input.moc"
