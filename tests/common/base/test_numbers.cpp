// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Numbers and versions that come from outside as texts.

#include "cluster/common/base/binary_size.h"
#include "cluster/common/base/numbers.h"
#include "cluster/common/base/version.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <cstdint>
#include <limits>

using namespace raftarium;

class TestNumbers : public QObject {
    Q_OBJECT
private slots:
    void onlyAWholeTextIsANumber() {
        QVERIFY(base::parseNumber<std::uint64_t>("18446744073709551615") == std::numeric_limits<std::uint64_t>::max());
        QVERIFY(base::parseNumber<std::int64_t>("-5") == -5);
        QVERIFY(base::parseNumber<double>("0.25") == 0.25);
        for (const char* text : {"", " 1", "1 ", "+1", "-1", "0x10", "1.0", "18446744073709551616", "one"})
            QVERIFY2(!base::parseNumber<std::uint64_t>(text), text);
        QVERIFY(!base::parseNumber<std::uint8_t>("256"));
    }

    void aSizeHasAtMostThreeDigitsBeforeItsUnit() {
        QCOMPARE(base::binarySize(999), std::string("999 B"));
        QCOMPARE(base::binarySize(1280), std::string("1.3 KiB"));
        QCOMPARE(base::binarySize(10'230), std::string("10 KiB"));
        QCOMPARE(base::binarySize(1'023'700), std::string("1.0 MiB"));
        QCOMPARE(base::binarySize(std::uint64_t{8} << 30), std::string("8.0 GiB"));
        QCOMPARE(base::binarySize(15'781'069, true), std::string("15.05 MiB"));
    }

    void versionsCompareByTheirNumbers() {
        const auto version = [](const char* text) { return base::parseMinorVersion(text); };
        QVERIFY(version("3.4.23") == (base::MinorVersion{3, 4}));
        QVERIFY(version("3.5.0-rc.1") == (base::MinorVersion{3, 5}));
        QVERIFY(*version("3.10") > *version("3.9.9"));
        QVERIFY(*version("4.0") > *version("3.99"));
        for (const char* text : {"", "3", "3.", ".4", "v3.4", "three.four"}) QVERIFY2(!version(text), text);
    }
};

RAFTARIUM_TEST_CLASS(TestNumbers)
#include "test_numbers.moc"
