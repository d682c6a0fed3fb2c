// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/qr_code.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QRandomGenerator>
#include <QTest>

#include <set>

class TestQrCode : public QObject {
    Q_OBJECT

private slots:
    void equalsAnIndependentEncoder() {
        const QString python = raftarium::test::buildPath("tests/python3");
        RAFTARIUM_SKIP_WITHOUT(QProcess::execute(python, {"-c", "import qrcode"}) == 0, "needs Python's qrcode");
        QProcess judge;
        judge.start(python, {"-B", raftarium::test::sourcePath("tests/web/classroom/compare_qr_codes.py")});
        QRandomGenerator random(1);
        std::set<std::size_t> sides;
        for (int length = 1; length <= 2953; length += 1 + length / 24) {
            QByteArray bytes;
            while (bytes.size() < length) bytes += static_cast<char>(random.bounded(256));
            const auto rows = raftarium::classroom::encodeQrCode(bytes.toStdString());
            sides.insert(rows.size());
            judge.write(bytes.toHex());
            for (const std::string& row : rows) judge.write(QByteArray::fromStdString(' ' + row));
            judge.write("\n");
        }
        judge.closeWriteChannel();
        QVERIFY(judge.waitForFinished(200'000));
        QCOMPARE(judge.readAllStandardError(), QByteArray());
        QCOMPARE(judge.readAllStandardOutput(), QByteArray("8 masks\n"));
        QCOMPARE(sides.size(), 40U);
    }

    void holdsAtMost2953Bytes() {
        QCOMPARE(raftarium::classroom::encodeQrCode(std::string(2953, 'a')).size(), 177U);
        QVERIFY(raftarium::classroom::encodeQrCode(std::string(2954, 'a')).empty());
    }
};

RAFTARIUM_TEST_CLASS(TestQrCode)
#include "test_qr_code.moc"
